import { aptInstall, aptObstacle } from "./apt-install.ts";
import { condaArguments, condaInstall } from "./conda-install.ts";
import { engineAddresses, findDockerEngine } from "./docker-engine.ts";
import { findLocalBinary, findProgram } from "./local-binary.ts";
import type { ProgramKind } from "./program-kind.ts";
import type { ServerKind } from "./server-kind.ts";
import { readServerSetting } from "./server-setting.ts";
import type { ServerSource } from "./server-source.ts";

/** The source of one kind of server, or an explanation of why it is unavailable and how to fix that. */
export type ServerAvailability =
  | {
      readonly kind: string;
      readonly available: true;
      readonly source: ServerSource;
      /** The image or path in use, for display. */
      readonly detail: string;
    }
  | { readonly kind: string; readonly available: false; readonly explanation: string };

export interface FindServerOptions {
  /** Whether to install missing packages. Default: false. */
  readonly install?: boolean;
  /** Whether to ignore Docker, whatever `HOLDFAST_SERVERS` selects. Default: false. */
  readonly isLocalOnly?: boolean;
}

/** The result of searching one source. */
type Finding =
  { readonly source: ServerSource; readonly detail: string } | { readonly miss: string };

/**
 * Looks for a Docker engine, then a local program, and then installs packages if that is allowed.
 * `HOLDFAST_SERVERS` selects one source or none. A program without an image is always local.
 */
export async function findServer(
  kind: ServerKind | ProgramKind,
  options: FindServerOptions = {},
): Promise<ServerAvailability> {
  const setting = readServerSetting();
  if (setting === "none") return disabled(kind);
  const searches: (() => Finding | Promise<Finding>)[] = [];
  const isImage = "image" in kind && options.isLocalOnly !== true;
  if (isImage && setting !== "local") searches.push(() => findInDocker(kind));
  if (!isImage || setting !== "docker") {
    searches.push(() => findOnMachine(kind));
    if (options.install)
      searches.push(...installersOf(kind).map((one) => () => install(kind, one)));
  }
  const misses: string[] = [];
  for (const search of searches) {
    const finding = await search();
    if (!("miss" in finding)) return { kind: kind.name, available: true, ...finding };
    misses.push(finding.miss);
  }
  return unavailable(kind, misses, isImage);
}

async function findInDocker(kind: ServerKind): Promise<Finding> {
  const engine = await findDockerEngine();
  if (engine === undefined) {
    const tried = engineAddresses().join(", ") || "no socket found";
    return { miss: `a Docker engine: not reachable (${tried})` };
  }
  try {
    // Loaded only where there is an engine: it takes half a second.
    const { prepareDocker } = await import("./docker-readiness.ts");
    await prepareDocker(kind.image);
  } catch (cause) {
    return { miss: `${kind.image} on ${engine}: ${textOf(cause)}` };
  }
  return { source: "docker", detail: `${kind.image} on ${engine}` };
}

function findOnMachine(kind: ProgramKind): Finding {
  // Local servers are started through `sh` and controlled with POSIX signals.
  if (process.platform === "win32")
    return { miss: `a local ${kind.binary}: not supported on Windows` };
  const path = findProgram(kind);
  if (path === undefined) return { miss: `${kind.binary} on PATH: not found` };
  return { source: "local", detail: path };
}

interface Installer {
  readonly command: string;
  /** Why the command cannot run here. */
  readonly obstacle: string | undefined;
  run(): Promise<void>;
}

function installersOf(kind: ProgramKind): readonly Installer[] {
  const { debianPackages, condaPackages } = kind;
  return [
    debianPackages && {
      command: `apt-get install ${debianPackages.join(" ")}`,
      obstacle: aptObstacle(),
      run: () => aptInstall(debianPackages),
    },
    condaPackages && {
      command: `micromamba ${condaArguments(kind).join(" ")}`,
      obstacle: findLocalBinary("micromamba") ? undefined : "micromamba is not on PATH",
      run: () => condaInstall(kind),
    },
  ].filter((installer) => installer !== undefined);
}

async function install(kind: ProgramKind, { command, obstacle, run }: Installer): Promise<Finding> {
  if (obstacle !== undefined) return { miss: `${command}: ${obstacle}` };
  process.stderr.write(`Running ${command} (set HOLDFAST_SERVERS=none to prevent this)\n`);
  try {
    await run();
  } catch (cause) {
    return { miss: `${command}: ${textOf(cause)}` };
  }
  return findOnMachine(kind);
}

function disabled(kind: ProgramKind): ServerAvailability {
  const explanation = [
    `${noun(kind)}: disabled by HOLDFAST_SERVERS=none.`,
    "To use servers, unset HOLDFAST_SERVERS.",
  ].join("\n");
  return { kind: kind.name, available: false, explanation };
}

function unavailable(
  kind: ProgramKind,
  misses: readonly string[],
  canUseDocker: boolean,
): ServerAvailability {
  const [installer] = process.platform === "linux" ? installersOf(kind) : [];
  const remedies = [
    canUseDocker && "start Docker",
    process.platform === "win32"
      ? "use WSL"
      : `install ${kind.binary}${installer ? ` (${installer.command})` : ""}`,
    canUseDocker && readServerSetting() !== "auto" && "unset HOLDFAST_SERVERS",
  ];
  const explanation = [
    `${noun(kind)}: none is available. Tried:`,
    ...misses.map((miss) => `  - ${miss}`),
    `To fix this, ${remedies.filter(Boolean).join(" or ")}.`,
  ].join("\n");
  return { kind: kind.name, available: false, explanation };
}

/** The prefix by which the test runner recognizes a missing program. */
function noun(kind: ServerKind | ProgramKind): string {
  return `NO ${kind.name.toUpperCase()}${"image" in kind ? " SERVER" : ""}`;
}

function textOf(cause: unknown): string {
  return cause instanceof Error ? cause.message : String(cause);
}
