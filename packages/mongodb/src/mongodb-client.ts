import { LockError } from "@holdfast/core";
import { driverError, driverExport } from "@holdfast/core/provider";

export type Document = Readonly<Record<string, unknown>>;

interface Cursor {
  toArray(): Promise<readonly Document[]>;
}

/** The parts of the driver that this package uses, declared here so that its types do not depend on the driver. */
export interface Collection {
  findOneAndUpdate(filter: object, update: readonly object[], options: object): Promise<Document>;
  bulkWrite(operations: readonly object[], options: object): Promise<unknown>;
  aggregate(pipeline: readonly object[], options: object): Cursor;
  deleteMany(filter: object, options: object): Promise<unknown>;
}

export interface Database {
  collection(name: string, options: object): Collection;
  command(command: object, options: object): Promise<Document>;
}

export interface Client {
  connect(): Promise<unknown>;
  db(name: string | undefined): Database;
  close(): Promise<void>;
}

/** The codes with which MongoDB and Atlas reject a user that lacks a privilege. */
const UNAUTHORIZED = [13, 8000];

/** The messages of version 8 and of earlier drivers. */
const UNKNOWN_PARAMETER = /unsupported options, at position|^options? .* not supported$/s;
const SECRET_BEFORE_PARAMETER = /[?&](\w*password|authMechanismProperties)=[^&]*&/i;

export function isUnauthorized(error: unknown): boolean {
  return UNAUTHORIZED.includes(Object(error).code);
}

/** Rejects with `CONFIG_INVALID` if the driver cannot be loaded. */
export async function loadDriver(): Promise<new (url: string, options: object) => Client> {
  try {
    return driverExport(await import("mongodb"), "MongoClient");
  } catch (cause) {
    throw driverError("mongodb", "mongodb", cause);
  }
}

export async function createClient(url: string, options: object): Promise<Client> {
  const MongoClient = await loadDriver();
  try {
    return new MongoClient(url, options);
  } catch (error) {
    const reason = reasonOf(String(Object(error).message), url);
    throw new LockError(
      "CONFIG_INVALID",
      `mongodb: the driver rejected the connection settings: ${reason}`,
    );
  }
}

/** Rewrites the driver's message so that it contains no secret. */
function reasonOf(message: string, url: string): string {
  if (UNKNOWN_PARAMETER.test(message) && SECRET_BEFORE_PARAMETER.test(url)) {
    return "url has an unknown parameter, whose name may be part of a password; check the names, and write an & in a password as %26";
  }
  return message
    .replace(/mongodb(\+srv)?:\/\/.*/s, "<url>")
    .replace("other proxy options are", "proxyPort, proxyUsername or proxyPassword is")
    .replace(/(?<=options, at position: )\d+/, (position) => withName(url, position));
}

/** Adds the name of a parameter to its position. An @ in the query suggests that the name is part of a password. */
function withName(url: string, position: string): string {
  const [, query = ""] = /^[^?]*\?([^@]*)$/.exec(url) ?? [];
  const name = [...new URLSearchParams(query).keys()][Number(position) - 1];
  return name === undefined ? position : `${position} (${name})`;
}
