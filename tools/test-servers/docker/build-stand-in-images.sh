#!/bin/sh
# Builds a stand-in for each server image, for an engine that cannot pull. A stand-in runs Debian's or
# conda-forge's build of the server, with the user, volumes, paths and variables of the published image.
# Requires root, mmdebstrap, micromamba and a running engine. Existing images are kept.
set -eu

base=holdfast-stand-in-base
packages=pgbouncer,etcd-server,mariadb-server-core,mariadb-client-core
packages=$packages,libzookeeper-java,default-jre-headless,busybox

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

exists() {
  docker image inspect "$1" >/dev/null 2>&1
}

# Usage: stand_in IMAGE [CONDA_PACKAGE] <DOCKERFILE_LINES. The package is installed in /opt/conda.
stand_in() {
  exists "$1" && return
  echo "Building a stand-in for $1" >&2
  if ! exists $base; then
    mmdebstrap --quiet --variant=essential --include="$packages" bookworm "$work/base.tar" \
      ${DEBIAN_MIRROR:+"$DEBIAN_MIRROR"} </dev/null
    docker import "$work/base.tar" $base >/dev/null
  fi
  context=$(mktemp -d -p "$work")
  {
    echo "FROM $base"
    echo "ENV PATH=/opt/conda/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
    [ $# = 1 ] || echo "COPY conda /opt/conda"
    cat
  } >"$context/Dockerfile"
  [ $# = 1 ] || micromamba create -qy -p "$context/conda" --relocate-prefix /opt/conda \
    --override-channels -c conda-forge "$2" >&2
  DOCKER_BUILDKIT=0 docker build --quiet --network none --tag "$1" "$context" >/dev/null
}

# The entry points of the database images exit unless a password or a target is configured. Tests
# replace the entry point, so these stand-ins only reproduce that failure.
unconfigured='ENTRYPOINT ["sh", "-c", "echo the entry point is not configured >&2; exit 1"]'

stand_in redis:8 'redis-server=8' <<END
VOLUME /data
WORKDIR /data
END

stand_in postgres:18 'postgresql=18' <<END
ENV PGDATA=/var/lib/postgresql/18/docker
VOLUME /var/lib/postgresql
$unconfigured
END

# The published image is based on Alpine Linux, whose shell and utilities are BusyBox.
stand_in edoburu/pgbouncer:v1.24.1-p1 <<END
RUN mkdir /alpine && busybox --install -s /alpine && ln -s /usr/sbin/pgbouncer /alpine
ENV PATH=/alpine
USER postgres
$unconfigured
END

stand_in quay.io/coreos/etcd:v3.4.23 </dev/null

stand_in mariadb:10.11 <<END
RUN rm -f /usr/sbin/mysqld
VOLUME /var/lib/mysql
$unconfigured
END

stand_in mysql:9 mysql-server <<END
VOLUME /var/lib/mysql
$unconfigured
END

stand_in mongo:8 mongodb <<END
ENV GLIBC_TUNABLES=glibc.pthread.rseq=0
VOLUME /data/db /data/configdb
END

stand_in zookeeper:3.9.3 <<END
WORKDIR /apache-zookeeper-3.9.3-bin
RUN mkdir lib && cp /usr/share/java/zookeeper.jar lib && rm /usr/share/java/zookeeper.jar
VOLUME /data /datalog /logs
END
