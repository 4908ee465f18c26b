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
    if (tokenFile) return readFileSync(path.resolve(path.dirname(file), tokenFile), "utf8").trim();
  }
  return undefined;
}

/** The files that the driver's `loadFromDefault` reads. */
function defaultFiles(): readonly string[] {
  const files = process.env["KUBECONFIG"] || path.join(homedir(), ".kube", "config");
  return files.split(path.delimiter).filter((file) => existsSync(file));
}
