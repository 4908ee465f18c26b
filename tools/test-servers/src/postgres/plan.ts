import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import type { Certificate } from "../harness/certificate.ts";
import type { LaunchPlan, ProbeTarget, ServerLocation } from "../harness/launch-plan.ts";
import type { ServerKind } from "../harness/server-kind.ts";
import { connectPostgres } from "./client.ts";
import type { PostgresOptions } from "./options.ts";

/** Debian has a folder for each major version, none of them on PATH. */
const DEBIAN_FOLDER = "/usr/lib/postgresql";

export const postgresKind: ServerKind = {
  name: "postgres",
  binary: "postgres",
  folders: debianFolders,
  debianPackages: ["postgresql"],
  image: "postgres:18",
};

/** Timeout of one readiness probe. It is short because the probe is retried. */
const PROBE_TIMEOUT_MS = 1_000;

/** The index of the line in `postmaster.pid` that holds the shared memory key and id. */
const SHARED_MEMORY_LINE = 6;

/**
 * Creates the data directory if necessary, and then executes the server with the same pid. PostgreSQL refuses to run as
 * root, so root switches to `nobody`; `--pdeathsig keep` preserves the parent-death signal.
 *
 * `initdb` takes seven times as long as unpacking its result, so the result is cached if possible.
 */
const START = `
set -eu
program=$1 data=$2 primary=$3 cache=$4
shift 4
# On macOS the server refuses to start without a valid locale.
export LC_ALL=C
files=$(dirname "$0")
folder=$(dirname "$(readlink -f "$(command -v "$program")")")
mkdir -p "$data"
# The server requires this mode, and pg_basebackup does not set it on an existing folder.
chmod 700 "$data"
as=
if [ "$(id -u)" = 0 ]; then
  chown nobody "$data"
  chmod go+x "$data/.."
  as="setpriv --reuid nobody --regid nogroup --clear-groups --pdeathsig keep"
fi
template=$cache/$({ "$folder/postgres" --version; echo "$folder"; cat "$0"; } | cksum | tr " " -).tar
if [ -n "$primary" ] && ! [ -s "$data/PG_VERSION" ]; then
  $as "$folder/pg_basebackup" --dbname "$primary" --pgdata "$data" --write-recovery-conf \\
    --wal-method stream --checkpoint fast --no-sync
elif ! [ -s "$data/PG_VERSION" ] && [ -r "$template" ]; then
  $as tar -xpf - -C "$data" <"$template"
elif ! [ -s "$data/PG_VERSION" ]; then
  $as "$folder/initdb" --auth trust --no-sync --username postgres --encoding UTF8 --locale C \\
    --pgdata "$data"
  echo "host all all all trust" >>"$data/pg_hba.conf"
  echo "host replication all all trust" >>"$data/pg_hba.conf"
  { mkdir -p "$cache" && part=$(mktemp "$template.XXXXXX") && tar -cf "$part" -C "$data" . &&
    mv "$part" "$template"; } || true
fi
if [ -f "$files/server.key" ]; then
  for file in server.key server.crt; do
    cp "$files/$file" "$data/$file"
    chmod 600 "$data/$file"
    [ -z "$as" ] || chown nobody "$data/$file"
  done
fi
exec $as "$folder/postgres" -D "$data" "$@"
`;

export function postgresPlan(
  { settings = {}, standbyOf, clock, isLocalOnly }: PostgresOptions,
  certificate?: Certificate,
): LaunchPlan {
  return {
    kind: postgresKind,
    clock,
    isLocalOnly,
    files: {
      "start.sh": START,
      ...(certificate && {
        "server.crt": certificate.certificatePem,
        "server.key": certificate.keyPem,
      }),
    },
    command: ({ host, port, dataDir, filesDir, cacheDir }, program) => [
      "sh",
      `${filesDir}/start.sh`,
      program,
      dataDir,
      primaryOf(standbyOf),
      cacheDir,
      "-h",
      host,
      "-p",
      String(port),
      ...Object.entries({
        unix_socket_directories: "",
        // Stores dynamic shared memory in the data directory, so that it is removed with the data.
        dynamic_shared_memory_type: "mmap",
        fsync: "off",
        ...(certificate && { ssl: "on" }),
        ...settings,
      }).flatMap(([name, value]) => ["-c", `${name}=${value}`]),
    ],
    isReady,
    // An immediate shutdown removes the System V semaphores that the server uses on macOS.
    stopSignal: "SIGQUIT",
    discard: removeSharedMemory,
  };
}

function primaryOf(standbyOf: PostgresOptions["standbyOf"]): string {
  if (standbyOf === undefined) return "";
  const { host, port } = standbyOf.peerAddress;
  return `host=${host} port=${port} user=postgres`;
}

/** Checks the pid too, because another server may have taken the port. */
async function isReady({ host, port, pid }: ProbeTarget): Promise<boolean> {
  const client = await connectPostgres({ host, port }, PROBE_TIMEOUT_MS);
  try {
    const { rows } = await client.query("SELECT pg_read_file('postmaster.pid') AS file");
    return pid === undefined || String(rows[0]?.file).startsWith(`${pid}\n`);
  } finally {
    await client.end();
  }
}

/** Removes the System V shared memory segment that a killed server leaves behind. */
function removeSharedMemory({ dataDir }: ServerLocation): void {
  let lines: readonly string[];
  try {
    lines = readFileSync(`${dataDir}/postmaster.pid`, "utf8").split("\n");
  } catch {
    return; // The server shut down cleanly or never started.
  }
  const id = lines[SHARED_MEMORY_LINE]?.trim().split(/\s+/)[1];
  if (id !== undefined) spawnSync("ipcrm", ["-m", id], { stdio: "ignore" });
}

function debianFolders(): readonly string[] {
  try {
    return readdirSync(DEBIAN_FOLDER)
      .sort((one, other) => Number(other) - Number(one))
      .map((version) => `${DEBIAN_FOLDER}/${version}/bin`);
  } catch {
    return [];
  }
}
