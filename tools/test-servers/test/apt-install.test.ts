import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { aptInstall } from "../src/harness/apt-install.ts";

/** Runs the service steps of a debhelper postinst, with recording helpers as the system's. */
const APT_GET = `#!/bin/sh
[ "$1" = install ] || exit 0
for word; do case $word in DPkg::Path=*) first=\${word#*=}; PATH=\${first%%:*}:$PATH;; esac; done
update-rc.d demo defaults
invoke-rc.d demo start
if deb-systemd-helper --quiet was-enabled demo; then deb-systemd-helper enable demo
else deb-systemd-helper update-state demo; fi
deb-systemd-invoke start demo
`;

test.skipIf(process.platform === "win32")("installing a server enables no service", async () => {
  const folder = mkdtempSync(path.join(tmpdir(), "holdfast-apt-test-"));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });
  const log = path.join(folder, "log");
  writeFileSync(path.join(folder, "apt-get"), APT_GET, { mode: 0o755 });
  for (const name of ["update-rc.d", "invoke-rc.d", "deb-systemd-helper", "deb-systemd-invoke"]) {
    writeFileSync(path.join(folder, name), `#!/bin/sh\necho "$*" >>"${log}"\n`, { mode: 0o755 });
  }
  vi.stubEnv("PATH", folder);
  await aptInstall(["demo"]);
  expect(readFileSync(log, "utf8")).toBe("update-state demo\n");
});
