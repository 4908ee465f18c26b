import { expect, test } from "vitest";
import { type MongodbOptions, mongodb } from "./index.ts";

const url = "mongodb://app:secret@localhost/app";

test.each([
  [{}, "either url or client, but both are undefined"],
  [{ url, client: {} }, "either url or client, but not both"],
  [{ client: {} }, "must be a MongoClient"],
  [{ url: "mysql://app:secret@localhost" }, "url must begin"],
  [{ url, collection: "$cmd" }, "collection must not"],
  [{ url, database: "a.b" }, "database must not"],
  [{ url: `${url}?collection=a`, collection: "b" }, "two values"],
])("%j is refused without showing the password", (options, message) => {
  const create = () => mongodb(options as MongodbOptions);
  expect(create).toThrow(message);
  expect(create).not.toThrow("secret");
});

test.each([
  ["ordinary=1", "(ordinary)"],
  ["proxyPassword=a&secret=b", "write an & in a password as %26"],
  ["tlsCertificateKeyFilePassword=a&secret", "write an & in a password as %26"],
])("an unknown parameter in ?%s is reported without a password", async (query, message) => {
  await using provider = mongodb({ url: `mongodb://127.0.0.1:1/app?${query}` });
  const error = await provider.ping?.().catch((reason) => reason);
  expect(error.message).toContain(message);
  expect(error.message).not.toContain("secret");
});
