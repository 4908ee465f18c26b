#!/bin/sh
# Usage: with-engine.sh COMMAND [ARGUMENT...]
#
# Runs a command against a private Docker engine with stand-in images, and then stops the engine. Both
# run in a new network namespace, so the host's interfaces and firewall rules do not change, and the
# command cannot reach the network. Exits with 69 if it cannot start an engine.
set -eu

unavailable() {
  echo "$1" >&2
  exit 69
}

[ "$(id -u)" = 0 ] || unavailable "Starting a Docker engine requires root."
for program in docker dockerd ip mmdebstrap micromamba; do
  command -v $program >/dev/null || unavailable "$program is not on PATH. Install micromamba, and run:
apt-get install --no-install-recommends docker.io iproute2 mmdebstrap"
done

data=${XDG_CACHE_HOME:-$HOME/.cache}/holdfast/docker
mkdir -p "$data"
# Two engines cannot share a data directory.
exec 9>"$data.lock"
flock 9

run=$(mktemp -d)
unset DOCKER_CONTEXT DOCKER_TLS_VERIFY
export DOCKER_HOST="unix://$run/docker.sock" TESTCONTAINERS_RYUK_DISABLED=true

# The empty configuration keeps the engine from reading the host's.
echo '{}' >"$run/daemon.json"
setpriv --pdeathsig TERM unshare --net sh -c 'ip link set lo up && exec dockerd "$@"' sh \
  --config-file "$run/daemon.json" --data-root "$data" --exec-root "$run/exec" \
  --containerd-namespace holdfast --pidfile "$run/pid" --host "$DOCKER_HOST" >"$run/log" 2>&1 &
engine=$!

stop() {
  if kill -0 $engine 2>/dev/null; then
    # Testcontainers' reaper has no stand-in.
    docker ps --all --quiet | xargs --no-run-if-empty docker rm --force --volumes >/dev/null || true
    docker network prune --force >/dev/null || true
    kill $engine
    wait $engine || true
  fi
  rm -rf "$run"
}
trap stop EXIT
trap 'exit 130' INT TERM

tries=0
until docker version >/dev/null 2>&1; do
  tries=$((tries + 1))
  if ! kill -0 $engine 2>/dev/null || [ $tries = 600 ]; then
    tail "$run/log" >&2
    unavailable "The Docker engine did not start."
  fi
  sleep 0.1
done

"$(dirname "$0")/build-stand-in-images.sh"
nsenter --net="/proc/$engine/ns/net" "$@" 9>&-
