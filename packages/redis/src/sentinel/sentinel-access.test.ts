import { expect, test } from "vitest";
import { mapAddress } from "./sentinel-access.ts";

test("an address map that is a function receives the host and the port", () => {
  const announced = { host: "127.0.0.2", port: 6379 };
  const reachable = { host: "127.0.0.1", port: 7000 };
  const map = (address: string) => (address === "127.0.0.2:6379" ? reachable : null);
  expect(mapAddress(announced, map)).toEqual(reachable);
  expect(mapAddress(reachable, map)).toEqual(reachable);
});
