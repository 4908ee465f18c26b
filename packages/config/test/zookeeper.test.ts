import { expect, test } from "vitest";
import { connectProvider } from "../src/index.ts";

async function locationOf(url: string) {
  const { provider, locationId } = await connectProvider(url, { cwd: import.meta.dirname });
  await provider[Symbol.asyncDispose]();
  return locationId;
}

test("each chroot and prefix is a different location, but credentials are not", async () => {
  const urls = [
    "a,b:2182",
    "a,b:2182/shop",
    "a,b:2182/shop?prefix=x/y",
    "app:p%40w@a,b:2182?acl=open",
  ];
  const locations = await Promise.all(urls.map((url) => locationOf(`zookeeper://${url}`)));
  expect(locations.map((location) => locations.indexOf(location))).toEqual([0, 1, 2, 0]);
});

test.each([
  ["secret@a", "invalid credentials"],
  ["app:secret@a/x//y", "chroot"],
  ["app:secret@a?prefix=/x", "prefix"],
  ["app:secret@a?acl=all", "acl"],
])("rejects zookeeper://%s", async (url, text) => {
  const error = await locationOf(`zookeeper://${url}`).catch((reason) => reason);
  expect(error).toMatchObject({ code: "CONFIG_INVALID", message: expect.stringContaining(text) });
  expect(error.message).not.toContain("secret");
});
