import { execFile } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import {
  cacheFolder,
  externalPeers,
  publishedPackages,
  rootFolder,
  workspacePackages,
} from "../../scripts/workspace.mjs";
import type { Snippet } from "./snippet.ts";

const COMPILE_MS_MAX = 60_000;
const RUN_MS_MAX = 20_000;
/** JavaScript has no annotations, so this error applies only to TypeScript. */
const UNTYPED_PARAMETER = "error TS7006:";
const TSC = path.join(rootFolder, "node_modules", "typescript", "bin", "tsc");

/** Declares the placeholder modules that the pages import. */
const STAND_INS = `declare module "my-provider" {
  import type { FencedProvider } from "@holdfast/core";
  export function myProvider(options: { readonly url: string }): FencedProvider;
}
`;

const TSCONFIG = {
  compilerOptions: {
    target: "ES2023",
    lib: ["ES2023", "ESNext.Disposable"],
    module: "NodeNext",
    moduleDetection: "force",
    types: ["node"],
    strict: true,
    exactOptionalPropertyTypes: true,
    noUncheckedIndexedAccess: true,
    experimentalDecorators: true,
    skipLibCheck: true,
    outDir: "dist",
    rootDir: ".",
  },
  include: ["*.ts"],
};

/** A user's project in which every snippet is a separate module. */
export class SnippetProject {
  readonly #folder: string;
  readonly #errors = new Map<string, string[]>();

  /** @param only Installs just these scoped packages, as assembled for npm, and their drivers. */
  constructor(only?: readonly string[]) {
    mkdirSync(cacheFolder, { recursive: true });
    this.#folder = mkdtempSync(path.join(cacheFolder, "snippets-"));
    this.#install(only);
  }

  /** Compiles all snippets together. Use {@link errorsOf} to read the errors. */
  async compile(snippets: readonly Snippet[]): Promise<void> {
    this.#write("package.json", JSON.stringify({ type: "module" }));
    this.#write("tsconfig.json", JSON.stringify(TSCONFIG));
    this.#write("stand-ins.d.ts", STAND_INS);
    for (const snippet of snippets) this.#write(`${moduleOf(snippet)}.ts`, snippet.text);
    const options = { cwd: this.#folder, timeout: COMPILE_MS_MAX };
    const compiling = promisify(execFile)(process.execPath, [TSC, "--pretty", "false"], options);
    const output = await compiling.then(
      () => "",
      (error: { stdout?: string }) => error.stdout || String(error),
    );
    for (const line of output.split("\n")) {
      const file = /^(?<file>[\w-]+)\.ts\(/.exec(line)?.groups?.["file"] ?? "";
      if (line !== "") this.#errors.set(file, [...(this.#errors.get(file) ?? []), line]);
    }
  }

  /** The compiler errors in this snippet, plus those that belong to no snippet. */
  errorsOf(snippet: Snippet): readonly string[] {
    const errors = [
      ...(this.#errors.get(moduleOf(snippet)) ?? []),
      ...(this.#errors.get("") ?? []),
    ];
    return errors.filter(
      (error) => snippet.language === "ts" || !error.includes(UNTYPED_PARAMETER),
    );
  }

  /** The file to run: the JavaScript from the page, or the compiled TypeScript. */
  programOf(snippet: Snippet): string {
    const name = moduleOf(snippet);
    if (snippet.language === "ts") return path.join(this.#folder, "dist", `${name}.js`);
    this.#write(`${name}.mjs`, snippet.text);
    return path.join(this.#folder, `${name}.mjs`);
  }

  /** Runs a snippet in a child process and returns its output. Rejects with the output if it fails. */
  async run(snippet: Snippet, urls: Readonly<Record<string, string>>): Promise<string> {
    const file = this.programOf(snippet);
    // The examples call `connectLocks()`, which has no default backend.
    const env = { ...process.env, HOLDFAST_URL: "memory:", ...urls };
    const words = ["--unhandled-rejections=strict", file];
    const options = { env, timeout: RUN_MS_MAX };
    const { stdout } = await promisify(execFile)(process.execPath, words, options);
    return stdout;
  }

  remove(): void {
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #install(only: readonly string[] | undefined): void {
    const installed = (...parts: string[]) => path.join(this.#folder, "node_modules", ...parts);
    const copy = (from: string, to: string) => cpSync(from, to, { recursive: true });
    mkdirSync(installed("@holdfast"), { recursive: true });
    for (const {
      folder,
      manifest: { name },
    } of workspacePackages()) {
      // Unlike a symbolic link, a junction needs no privileges on Windows.
      if (only === undefined) symlinkSync(folder, installed(name), "junction");
      else if (only.includes(name)) copy(path.join(folder, ".package"), installed(name));
    }
    // A copy, so that `holdfast` resolves drivers from this project.
    for (const part of only === undefined ? ["package.json", "dist"] : []) {
      copy(path.join(rootFolder, part), installed("holdfast", part));
    }
    const homes = publishedPackages()
      .filter(({ manifest }) => only?.includes(manifest.name) ?? true)
      .flatMap((member) => externalPeers(member).map((peer) => [peer, member.folder] as const));
    for (const [peer, folder] of new Map(homes)) {
      for (const name of [peer, `@types/${peer}`]) {
        const source = path.join(folder, "node_modules", name);
        if (!existsSync(source)) continue;
        mkdirSync(path.dirname(installed(name)), { recursive: true });
        symlinkSync(source, installed(name), "junction");
      }
    }
  }

  #write(name: string, text: string): void {
    writeFileSync(path.join(this.#folder, name), text);
  }
}

function moduleOf({ page, line }: Snippet): string {
  return `${page.replaceAll(/\W+/g, "-")}-${line}`;
}
