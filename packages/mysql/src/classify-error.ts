import type { StoreFault } from "@holdfast/core/lease-table";
import { certificateFault, permissionFault, redactedMessage } from "@holdfast/core/provider";

/** Matched against the driver's error code. Server messages are omitted, because they can quote users and statements. */
const FAULTS: readonly (Omit<StoreFault, "reason"> & { readonly codes: RegExp })[] = [
  {
    codes: /^ER_NO_SUCH_TABLE$/,
    kind: "passing",
    text: "the lock table does not exist",
    recovery: "create-table",
  },
  {
    codes: /^ER_(LOCK_DEADLOCK|LOCK_WAIT_TIMEOUT|CHECKREAD|NEED_REPREPARE|TABLE_DEF_CHANGED)$/,
    kind: "passing",
    text: "the statement kept conflicting with other transactions",
    recovery: "retry",
  },
  {
    codes: /^IN_TRANSACTION$/,
    kind: "passing",
    text: "the pool's connections are inside transactions or have autocommit off; pass url instead",
    recovery: "retry",
  },
  {
    codes: /READ_?ONLY|^ER_OPTION_PREVENTS_STATEMENT$/,
    kind: "passing",
    text: "the server is read-only; connect to the primary",
  },
  {
    codes:
      /^ER_(CON_COUNT_ERROR|TOO_MANY_USER_CONNECTIONS|USER_LIMIT_REACHED|MAX_PREPARED_STMT_COUNT_REACHED)$/,
    kind: "passing",
    text: "the server has reached a limit on connections or statements",
  },
  {
    codes: /^ER_ACCESS_DENIED/,
    kind: "permanent",
    text: "authentication failed; check the user name, the password and whether the user requires TLS or a client certificate",
  },
  {
    codes: /^ER_(BAD_DB|DBACCESS_DENIED)_ERROR$/,
    kind: "permanent",
    text: "the database does not exist, or the user cannot access it",
  },
  {
    codes: /^ER_(TABLE|COLUMN)ACCESS_DENIED_ERROR$/,
    kind: "permanent",
    text: "the user cannot create or use the lock table; run the output of holdfast schema, and grant SELECT, INSERT, UPDATE and DELETE on the table",
  },
  {
    codes: /^ER_SECURE_TRANSPORT_REQUIRED$/,
    kind: "permanent",
    text: "the server requires TLS; replace any TLS parameter in the URL with ssl-mode=VERIFY_IDENTITY",
  },
  {
    codes: /^PUBLIC_KEY_RETRIEVAL_NOT_ALLOWED$/,
    kind: "permanent",
    text: "the password is wrong, or the server needs TLS to check it; replace any TLS parameter in the URL with ssl-mode=REQUIRED or, on a trusted network, add allowPublicKeyRetrieval=true",
  },
  {
    codes: /^MYSQL_CLEAR_PASSWORD_NOT_ENABLED$/,
    kind: "permanent",
    text: "the server needs the password in clear text, as for LDAP, PAM or IAM; add ssl-mode=VERIFY_IDENTITY and enableCleartextPlugin=true to the URL",
  },
  {
    codes: /^HANDSHAKE_NO_SSL_SUPPORT$/,
    kind: "permanent",
    text: "the server does not support TLS; enable it on the server, or remove the TLS settings",
  },
];

/** The SQLSTATE classes for invalid data, authorization and statements. */
const PERMANENT_STATE = /^(2[1238]|3D|42)/;

export function classifyError(error: unknown): StoreFault {
  const { code, errno, sqlState } = Object(error);
  const reason = String(code ?? errno ?? "CONNECTION");
  const known = FAULTS.find(({ codes }) => codes.test(reason));
  if (known !== undefined) return { ...known, reason };
  if (PERMANENT_STATE.test(sqlState)) {
    return {
      kind: "permanent",
      reason,
      text: "the server rejected the statement; compare the table with the output of holdfast schema",
    };
  }
  if (sqlState !== undefined)
    return { kind: "unknown", reason, text: "the server reported an error" };
  const denial = permissionFault(error);
  if (denial !== undefined) return denial;
  const certificate = certificateFault(error);
  if (certificate !== undefined) {
    // The certificate that MySQL generates lists no name at all.
    const alternative = certificate.text.includes("host name") ? ", or set ssl-mode=VERIFY_CA" : "";
    return { ...certificate, reason, text: `${certificate.text}${alternative}` };
  }
  const message = redactedMessage(error);
  // mysql2 replaces the error code, so rarer problems, such as a revoked certificate, have only their message.
  if (reason === "HANDSHAKE_SSL_ERROR" && /cert/i.test(message)) {
    return {
      kind: "permanent",
      reason,
      text: `certificate verification failed (${message}); check tls.ca and the host name`,
    };
  }
  return { kind: "unknown", reason, text: `the connection failed: ${message || reason}` };
}
