import { expect, test } from "vitest";
import { type MysqlOptions, mysqlSettings } from "./mysql-options.ts";

const url = "mysql://app:secret@localhost/app";

test.each([
  [{}, "either url or pool, but both are undefined"],
  [{ url, pool: {} }, "either url or pool, but not both"],
  [{ pool: {} }, "must be a mysql2 pool"],
  [{ url: "mysql://app:secret@localhost" }, "/database"],
  [{ url: `${url}?ssl-mode=SOMETIMES` }, "unsupported TLS mode"],
  [{ url: `${url}?sslidentity=client.p12` }, "unsupported TLS parameter"],
  [{ url: `${url}?ssl=false`, tls: {} }, "disables TLS"],
  [{ url: `${url}?ssl-ca=missing.pem` }, "ENOENT"],
  [{ url, table: "" }, "1 to 63 bytes"],
])("%j is refused without showing the password", (options, message) => {
  const check = () => mysqlSettings(options as MysqlOptions);
  expect(check).toThrow(message);
  expect(check).not.toThrow("secret");
});
