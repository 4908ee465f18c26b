import { unescape as decoded } from "node:querystring";

const HIDDEN = "***";
const SECRET_NAME = /pass|secret|token|key|credential/i;
/** A shorter value would match parts of ordinary words, so it is hidden only if it is certainly a password. */
const SECRET_LENGTH_MIN = 4;
/** Holdfast's messages show `user:password@` as an example. */
const CREDENTIALS = /(?<=:\/\/)(?!user:password@)\S*(?=@)/g;
const QUERY = /(?<=:\/\/[^\s?]*\?)[^\s"']+/g;

/**
 * Formats an error as one line. Drivers and third-party providers may quote secrets, so it omits the credentials and
 * query of any URL, the passwords of `urls`, and the values of secret environment variables.
 */
export function errorText(error: unknown, urls: readonly string[]): string {
  const { message, code, cause } = Object(error) as Partial<NodeJS.ErrnoException>;
  const own = String(message || code || error);
  const reason = cause instanceof Error && !own.includes(cause.message) ? `: ${cause.message}` : "";
  const text = `${own}${reason}`.replace(CREDENTIALS, HIDDEN).replace(QUERY, "…");
  return printable(secretsOf(urls).reduce((rest, secret) => rest.replaceAll(secret, HIDDEN), text));
}

/** Replaces line breaks and terminal control characters. */
export function printable(text: string): string {
  return text.replaceAll(/\p{Cc}+/gu, " ");
}

function secretsOf(urls: readonly string[]): readonly string[] {
  const parameters = urls.flatMap((url) => [...new URLSearchParams(url.split("?")[1])]);
  const named = [...Object.entries(process.env), ...parameters].flatMap(([name, value = ""]) =>
    SECRET_NAME.test(name) ? value : [],
  );
  // `URL` rejects a list of hosts.
  const inUrls = urls.flatMap((url) => /:\/\/[^:/]*:(.*)@/.exec(url)?.[1] ?? []);
  const passwords = [
    ...inUrls.flatMap((password) => [password, decoded(password)]),
    ...parameters.flatMap(([name, value]) => (name === "password" ? value : [])),
  ];
  return [...named.filter(({ length }) => length >= SECRET_LENGTH_MIN), ...passwords]
    .filter((secret) => secret !== "")
    .toSorted((a, b) => b.length - a.length);
}
