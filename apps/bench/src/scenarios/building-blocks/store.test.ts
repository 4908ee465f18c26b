import { expect, test } from "vitest";
import { openStore } from "./store.ts";

test("the fenced value rejects a stale token, and the plain value accepts every write", async () => {
  await using store = await openStore();
  const write = async (value: number, token?: string) => {
    const body = JSON.stringify({ plain: value, fenced: value, token });
    return (await fetch(store.url, { method: "PUT", body })).json();
  };
  expect(await write(1, "10")).toEqual({ plain: 1, fenced: 1 });
  // These tokens cannot be distinguished as doubles.
  expect(await write(2, "9007199254740993")).toEqual({ plain: 2, fenced: 2 });
  expect(await write(1, "9007199254740992")).toEqual({ plain: 1, fenced: 2 });
  // The fenced value rejects a write without a token.
  expect(await write(1)).toEqual({ plain: 1, fenced: 2 });
  expect(store.losses()).toEqual({ lostWrites: 3, lostWritesFenced: 0 });
});
