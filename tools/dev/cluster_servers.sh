# Provides the servers and client libraries of tests/system/clusters.py and presets.py. Source it after setup.sh and
# servers.sh. What cannot be provided is reported on stderr, and the clusters that need it are skipped.
# shellcheck shell=bash

# ensure_packages_without_services PACKAGE... : like ensure_packages, but forbids the packages to start their services
# while they are installed (see invoke-rc.d(8)). A policy that the machine already has stays in force instead.
ensure_packages_without_services() (
  policy=/usr/sbin/policy-rc.d
  if command -v apt-get >/dev/null && [ ! -e "$policy" ]; then
    trap 'as_root rm -f -- "$policy"' EXIT
    printf '#!/bin/sh\nexit 101\n' | as_root install -m 755 /dev/stdin "$policy" || return 0
  fi
  ensure_packages "$@"
)

# link_conda_program PACKAGE PROGRAM [NAME] : installs PACKAGE (which may end in =VERSION) from conda-forge and links
# its PROGRAM into build-programs-conda/bin as NAME. The package's other programs stay off PATH.
link_conda_program() {
  local directory=${root:?source tools/dev/setup.sh first}/build-programs-conda package=$1 program=$2 name=${3:-$2}
  local prefix=$directory/${package/=/-} output
  command -v "$name" >/dev/null && return 0
  if [ ! -x "$prefix/bin/$program" ]; then
    if ! command -v micromamba >/dev/null; then
      say "$name is not installed, and installing it needs micromamba"
      return 0
    fi
    say "installing $package from conda-forge"
    rm -rf -- "$prefix"  # micromamba refuses what an interrupted installation left behind
    if ! output=$(micromamba create --yes --prefix "$prefix" --channel conda-forge "$package" 2>&1 >/dev/null); then
      say "could not install $package: $output"
      return 0
    fi
  fi
  mkdir -p -- "$directory/bin"
  ln -sf -- "$prefix/bin/$program" "$directory/bin/$name"
}

put_installed_servers_on_path() {
  local directory
  # Debian's wrappers of RabbitMQ in /usr/sbin switch to the system's installation, so the real scripts come first.
  for directory in /usr/sbin /usr/lib/postgresql/*/bin /usr/lib/rabbitmq/bin "$root/build-programs-conda/bin"; do
    export PATH=$directory:$PATH
  done
  # Only Debian's Python has the client modules, and another one may be first on PATH.
  mkdir -p -- "$root/build-programs-conda/bin"
  ln -sf -- /usr/bin/python3 "$root/build-programs-conda/bin/python3"
}

# provide_cluster_servers: Debian's packages are installed instead of unpacked, because they need their system users and
# their files under /usr. Neither Debian 12 nor conda-forge has etcd 3.5, so an etcd that is on PATH is preferred.
provide_cluster_servers() {
  ensure_packages_without_services postgresql patroni python3-etcd mariadb-server galera-4 rsync iproute2 \
    rabbitmq-server nats-server python3-psycopg2 python3-pymysql python3-pika python3-pymongo python3-redis
  command -v etcd >/dev/null || provide_servers
  put_installed_servers_on_path
  link_conda_program etcd=3.4.3 etcd etcd-3.4.3
  link_conda_program mongodb=8.3 mongod
  link_conda_program seaweedfs=4.18 weed
  link_conda_program valkey-server=9.1 valkey-server
  link_conda_program valkey-server=9.1 valkey-cli
}

provide_preset_servers() {
  ensure_packages_without_services haproxy patroni postgresql python3-etcd python3-psycopg2 python3-redis
  provide_servers
  put_installed_servers_on_path
}
