#!/bin/sh
# Creates the database. Orrery runs this once and gives every seed a copy of the result.
set -e
initdb -D data -U postgres --auth trust --no-sync --wal-segsize 1
echo 'host all all all trust' >>data/pg_hba.conf
cat >>data/postgresql.conf <<'END'
listen_addresses = '*'
unix_socket_directories = ''
shared_buffers = 1MB
max_connections = 20
autovacuum = off
max_logical_replication_workers = 0
recovery_init_sync_method = syncfs
END
postgres --single -D data postgres <<'END'
CREATE TABLE stock (product text PRIMARY KEY, quantity integer)
CREATE TABLE sales (id text PRIMARY KEY, remaining integer)
INSERT INTO stock VALUES ('kettle', 1000)
UPDATE pg_database SET datistemplate = false
DROP DATABASE template0
DROP DATABASE template1
END
