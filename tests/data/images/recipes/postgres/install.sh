#!/bin/sh
# Sets up PostgreSQL with the layout of the official image: user 999, no cluster yet, and a server on all addresses.
set -eu
groupadd --system --gid 999 postgres
useradd --system --uid 999 --gid postgres --home-dir /var/lib/postgresql --shell /bin/bash postgres
mkdir /etc/postgresql-common
echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.conf
install_packages
localedef --inputfile en_US --charmap UTF-8 en_US.UTF-8
sed -i "s/^#listen_addresses = 'localhost'/listen_addresses = '*'/" /usr/share/postgresql/*/postgresql.conf.sample
ln -s /usr/lib/postgresql/* /usr/lib/postgresql/current
install -d -o postgres -g postgres -m 1777 /var/lib/postgresql /var/lib/postgresql/data
install -d -o postgres -g postgres -m 3777 /run/postgresql
mkdir /docker-entrypoint-initdb.d
install docker-entrypoint.sh /usr/local/bin/
ln -s /usr/sbin/gosu /usr/local/bin/gosu
