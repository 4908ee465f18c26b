import { expect, test } from "vitest";
import { Guard } from "./guard.ts";

const REQUEST = { method: "GET", path: "/", origin: undefined, token: "the token" };

test.each(["127.0.0.1:80", "localhost:8080", "[::1]:80"])(
  "a loopback server accepts the Host header %s",
  (host) => {
    expect(new Guard("the token", "127.0.0.1").refuse({ ...REQUEST, host })).toBeUndefined();
  },
);

test.each([undefined, "", "evil.example", "10.0.0.1:80", "localhost.evil.example", "a b"])(
  "a loopback server rejects the Host header %s",
  (host) => {
    const refusal = new Guard("the token", "127.0.0.1").refuse({ ...REQUEST, host });
    expect(refusal?.status).toBe(403);
  },
);

test("a remotely accessible server accepts IP addresses as Host, but rejects DNS names", () => {
  const guard = new Guard("the token", "0.0.0.0");
  expect(guard.refuse({ ...REQUEST, host: "10.0.0.1:80" })).toBeUndefined();
  expect(guard.refuse({ ...REQUEST, host: "[fe80::1]:80" })).toBeUndefined();
  expect(guard.refuse({ ...REQUEST, host: "evil.example" })?.status).toBe(403);
  expect(guard.refuse({ ...REQUEST, host: "10.0.0.1:80", token: "another" })?.status).toBe(401);
});
