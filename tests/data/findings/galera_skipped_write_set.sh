#!/bin/bash
# Shows without Orrery that a joining Galera node can parse the placeholder of a write set that failed certification.
# Usage: galera_skipped_write_set.sh EMPTY_DIRECTORY [PROVIDER]. It needs mariadbd, mariadb and rsync.
set -eu
# shellcheck source=tests/data/findings/galera_cluster.sh
. "$(dirname "$0")/galera_cluster.sh"
cd "$1"

sql() { mariadb --no-defaults --skip-ssl --skip-column-names --force --socket="$PWD/n$1.sock"; }

start 1 --wsrep-new-cluster
await 1 'ready for connections'
start 2
await 2 'JOINED -> SYNCED'
sql 1 <<< 'create database d; create table d.t (id int primary key, value int); insert into d.t values (0, 0)'

# The third node's SST script takes a moment to start. BASH_ENV makes that moment as long as needed.
echo "until [ -e '$PWD/go' ]; do sleep 0.1; done" > delay.sh
BASH_ENV=$PWD/delay.sh start 3
await 3 'State transfer required'

# Some of these updates fail certification. The third node keeps them all in its receive queue.
updates=$(printf 'update d.t set value = value + 1;\n%.0s' {1..200})
sql 1 <<< "$updates" 2> /dev/null &
writer=$!
sql 2 <<< "$updates" 2> /dev/null || true
wait "$writer" || true
for node in 1 2; do sql $node <<< "show status like 'wsrep_local_cert_failures'"; done

# After a membership change, the donor sends the same write sets again.
kill "${pids[2]}"
await 2 'Shutdown complete'
unset "pids[2]"
touch go
await 3 'Writeset deserialization failed\|Unsupported\|JOINED -> SYNCED'
! grep -q 'JOINED -> SYNCED' n3.log
