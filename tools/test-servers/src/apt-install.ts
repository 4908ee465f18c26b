import { spawn } from "node:child_process";
import { once } from "node:events";
import { accessSync, constants, existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findLocalBinary } from "./local-binary.ts";

const INSTALL_TIMEOUT_MS = 300_000;

/**
 * Replacements for the helpers with which Debian packages enable and start services. Unlike a
 * `policy-rc.d`, they affect only this installation and also prevent enabling. A failing
 * `was-enabled` makes the package record its unit as disabled, so upgrades leave it disabled.
 */
const SERVICE_HELPERS = {
  "update-rc.d": "exit 0",
  "invoke-rc.d": "exit 0",
  "deb-systemd-invoke": "exit 0",
  "deb-systemd-helper": `case "$*" in *was-enabled*) exit 1;; esac
PATH=\${PATH#*:}
exec deb-systemd-helper "$@"`,
};

/** Returns the reason why this process cannot install Debian packages, or undefined if it can. */
export function aptObstacle(): string | undefined {
  if (!existsSync("/etc/debian_version")) return "the system is not Debian";
  if (findLocalBinary("apt-get") === undefined) return "apt-get is not on PATH";
  if (process.getuid?.() !== 0) return "requires root";
  return undefined;
}

/** Installs Debian packages without enabling or starting their services. Output goes to stderr. */
export async function aptInstall(packages: readonly string[]): Promise<void> {
  await aptGet(["update", "-qq"]);
  const folder = mkdtempSync(join(tmpdir(), "holdfast-apt-"));
  try {
    for (const [name, script] of Object.entries(SERVICE_HELPERS)) {
      writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o700 });
      // On a noexec mount, the shell would silently fall back to the real helper.
      accessSync(join(folder, name), constants.X_OK);
    }
    const path = `DPkg::Path=${folder}:/usr/sbin:/usr/bin:/sbin:/bin`;
    await aptGet(["install", "-o", path, "-qq", "--yes", "--no-install-recommends", ...packages]);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

async function aptGet(args: readonly string[]): Promise<void> {
  const child = spawn("apt-get", args, {
    env: { ...process.env, DEBIAN_FRONTEND: "noninteractive" },
    // Keeps apt's output out of the caller's stdout.
    stdio: ["ignore", 2, 2],
    timeout: INSTALL_TIMEOUT_MS,
  });
  const [code, signal] = await once(child, "exit");
  if (code !== 0) throw new Error(`apt-get ${args.join(" ")} exited with ${code ?? signal}`);
}
