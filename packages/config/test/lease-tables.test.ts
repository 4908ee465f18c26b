import { expect, test } from "vitest";
import { connectProvider } from "../src/index.ts";

async function plan(url: string) {
  const connected = await connectProvider(url, { cwd: import.meta.dirname });
  await connected.provider[Symbol.asyncDispose]();
  return connected;
}

test.each([
  ["postgres-table", "postgres+table://postgres.ref:pw@localhost:6543/postgres?pgbouncer=true"],
  [
    "postgres-table",
    "postgresql+table://app:pw@localhost/db?sslmode=require&channel_binding=require",
  ],
  ["mysql", "mysql://admin:pw@localhost:25060/defaultdb?ssl-mode=REQUIRED"],
  ["mysql", 'mysql://app:pw@localhost/db?ssl={"rejectUnauthorized":true}'],
  ["mysql", "mariadb://app:pw@localhost/db?sslaccept=strict&connection_limit=5&reconnect=true"],
  [
    "mongodb",
    "mongodb+srv://app:pw@cluster0.db.invalid/?retryWrites=true&w=majority&appName=Cluster0",
  ],
  [
    "mongodb",
    "mongodb://app:pw@localhost:1,localhost:2/db?tls=true&replicaSet=rs0&authSource=admin",
  ],
])("the %s backend accepts the URL %s", async (name, url) => {
  expect((await plan(url)).provider.name).toBe(name);
});

test("each table and schema is a different location", async () => {
  const urls = ["", "?table=other", "?schema=other"].map(
    (query) => `postgres+table://localhost/db${query}`,
  );
  const plans = await Promise.all(urls.map(plan));
  expect(new Set(plans.map(({ locationId }) => locationId)).size).toBe(3);
});
