import type { TextRow } from "./doctor.ts";

const COLUMNS = ["name", "format", "stamp", "free_at", "body"];

/**
 * Describes the first defect in the rows of `SHOW COLUMNS` and `SHOW INDEX`. The server accepts an upsert on all of these
 * tables, but it can grant a lock twice or report a wrong token.
 */
export function shapeDefect(
  columns: readonly TextRow[],
  keyParts: readonly TextRow[],
): string | undefined {
  const types = new Map(columns.map((row) => [row["Field"]?.toLowerCase(), row["Type"] ?? ""]));
  const missing = COLUMNS.find((name) => !types.has(name));
  if (missing !== undefined) return `the lock table has no column ${missing}`;
  if (columns.some((row) => /auto_increment/i.test(row["Extra"] ?? ""))) {
    return "the lock table has an AUTO_INCREMENT column";
  }
  const keys = uniqueKeys(keyParts);
  if (keys.get("PRIMARY")?.join() !== "name") return "the lock table's primary key is not name";
  const canCollide = (key: readonly string[]): boolean =>
    !key.includes("name") && key.every((column) => COLUMNS.includes(column));
  if ([...keys.values()].some(canCollide)) return "the lock table has a unique key without name";
  const narrow = ["stamp", "free_at"].find(
    (name) => !/^(bigint|decimal\((1[6-9]|[2-6]\d),0\))/i.test(types.get(name) ?? ""),
  );
  return narrow && `the lock table's column ${narrow} is not a BIGINT`;
}

function uniqueKeys(keyParts: readonly TextRow[]): Map<string, readonly string[]> {
  const keys = new Map<string, readonly string[]>();
  for (const { Key_name: key = "", Column_name: column = "", Non_unique: isPlain } of keyParts) {
    if (isPlain === "0") keys.set(key, [...(keys.get(key) ?? []), column.toLowerCase()]);
  }
  return keys;
}
