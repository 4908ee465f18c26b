import type { StoreFault } from "@holdfast/core/lease-table";
import { certificateFault, permissionFault, redactedMessage } from "@holdfast/core/provider";

const NOT_PRIMARY =
  "the server is not the primary; connect to the replica set instead of one member";
const PERMANENT: Readonly<Record<string, string>> = {
  Unauthorized:
    "access to the lock collection was denied; log in as a user, and grant that user find, insert, update and remove on it",
  AuthenticationFailed:
    "authentication failed; check the user name, the password and authSource, or the client certificate of an X.509 login",
  UserNotFound:
    "the user does not exist; for an X.509 login, create a user with the certificate's subject in $external",
  AtlasError:
    "Atlas rejected the request; check the credentials, the user's roles and the cluster's limits",
  InvalidNamespace: "the database or collection name is invalid",
};
/** The driver drops `codeName` from some errors. */
const CODE_NAMES: Readonly<Record<number, string>> = {
  11: "UserNotFound",
  13: "Unauthorized",
  18: "AuthenticationFailed",
  73: "InvalidNamespace",
  8000: "AtlasError",
};
const INVALID_SETTINGS =
  /^Mongo(Parse|MissingCredentials|MissingDependency|Compatibility|InvalidArgument)Error$/;

/** Most errors leave the outcome unknown, because the driver retries writes and a bulk write can fail partway. */
export function classifyError(error: unknown): StoreFault {
  const { name, code, codeName } = Object(error);
  const reason = String(CODE_NAMES[code] ?? codeName ?? code ?? name);
  const text = PERMANENT[reason];
  if (text !== undefined) return { kind: "permanent", reason, text };
  if (/^Not(Writable)?Primary/.test(reason)) return { kind: "unknown", reason, text: NOT_PRIMARY };
  // Server messages can quote the command.
  if (typeof code === "number")
    return { kind: "unknown", reason, text: "the server reported an error" };
  const permanent = permissionFault(error) ?? certificateFault(error);
  if (permanent !== undefined) return permanent;
  const isPermanent = INVALID_SETTINGS.test(name) || code === "ENOENT";
  return {
    kind: isPermanent ? "permanent" : "unknown",
    reason,
    text: `the connection failed: ${redactedMessage(error)}`,
  };
}
