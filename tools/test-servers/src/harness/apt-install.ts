import { execFile } from "node:child_process";
import { accessSync, constants, existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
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

/** Installs Debian packages without enabling or starting their services. The error includes apt's output. */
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
  const env = { ...process.env, DEBIAN_FRONTEND: "noninteractive" };
  const running = promisify(execFile)("apt-get", args, { env, timeout: INSTALL_TIMEOUT_MS });
  running.child.stdin?.end();
  await running.catch((error: Error & { stdout?: string }) => {
    // The message has only stderr, but dpkg reports the step that failed on stdout.
    throw new Error(`${error.message}${error.stdout ?? ""}`, { cause: error });
  });
}
