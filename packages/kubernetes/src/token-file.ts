import { existsSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import path from "node:path";

interface ParsedKubeconfig {
  readonly users?: readonly {
    readonly name: string;
    readonly user?: { readonly tokenFile?: string };
  }[];
}

export type LoadYaml = (text: string) => ParsedKubeconfig;

/** The token file is missing or empty, as it can be briefly while its token is rotated. */
export class TokenFileError extends Error {}

/** Returns the token in the user's `tokenFile`, if the kubeconfig has that field. The driver ignores it. */
export function tokenFromFile(
  userName: string,
  kubeconfig: string | undefined,
  loadYaml: LoadYaml,
): string | undefined {
  for (const file of kubeconfig === undefined ? defaultFiles() : [kubeconfig]) {
    const text = readFileSync(file, "utf8");
    if (!text.includes("tokenFile")) continue;
    const tokenFile = loadYaml(text).users?.find(({ name }) => name === userName)?.user?.tokenFile;
    if (tokenFile) return readToken(path.resolve(path.dirname(file), tokenFile));
  }
  return undefined;
}

function readToken(file: string): string {
  let token: string;
  try {
    token = readFileSync(file, "utf8").trim();
  } catch (error) {
    throw new TokenFileError(
      `cannot read the tokenFile ${JSON.stringify(file)}: ${Object(error).code}`,
    );
  }
  if (token === "") throw new TokenFileError(`the tokenFile ${JSON.stringify(file)} is empty`);
  return token;
}

/** The files that the driver's `loadFromDefault` reads. */
function defaultFiles(): readonly string[] {
  const files = process.env["KUBECONFIG"] || path.join(homedir(), ".kube", "config");
  return files.split(path.delimiter).filter((file) => existsSync(file));
}
