#!/usr/bin/env bash
# Starts PostgreSQL the way its official image does. As root, it gives the data directory to the user postgres and runs
# itself again as that user. On the first start it creates a cluster and fills it through a temporary server.
set -e -o pipefail

# setting NAME [DEFAULT] : exports NAME, from the file that NAME_FILE names if that is set.
setting() {
  local file_variable=$1_FILE value=${!1:-${2:-}}
  [ -z "${!file_variable:-}" ] || value=$(<"${!file_variable}")
  export "$1=$value"
  unset "$file_variable"
}

sql() {
  env -u PGHOST -u PGHOSTADDR psql -X -w -v ON_ERROR_STOP=1 -U "$POSTGRES_USER" -d "$POSTGRES_DB" "$@"
}

create_cluster() {
  local options
  if [ -z "$POSTGRES_PASSWORD" ] && [ "${POSTGRES_HOST_AUTH_METHOD:-}" != trust ]; then
    echo 'a new database needs POSTGRES_PASSWORD, or POSTGRES_HOST_AUTH_METHOD=trust' >&2
    exit 1
  fi
  eval "options=($POSTGRES_INITDB_ARGS)"
  initdb -U "$POSTGRES_USER" --pwfile=<(echo "$POSTGRES_PASSWORD") "${options[@]}"
  echo "host all all all ${POSTGRES_HOST_AUTH_METHOD:-$(postgres -C password_encryption "$@")}" >>"$PGDATA/pg_hba.conf"
}

# The temporary server has only its Unix socket, so no other container sees a database that is half filled.
fill_cluster() {
  local -x PGPASSWORD=$POSTGRES_PASSWORD PGUSER=$POSTGRES_USER
  local path
  pg_ctl start --wait --options "${*@Q} -c listen_addresses=''"
  sql -d postgres -v "name=$POSTGRES_DB" <<'SQL'
SELECT format('CREATE DATABASE %I', :'name') WHERE :'name' NOT IN (SELECT datname FROM pg_database) \gexec
SQL
  for path in /docker-entrypoint-initdb.d/*; do
    # shellcheck disable=SC1090  # the user's own scripts
    case $path in
      *.sql) sql -f "$path" ;;
      *.sql.gz) zcat "$path" | sql ;;
      *.sh) if [ -x "$path" ]; then "$path"; else . "$path"; fi ;;
      *) continue ;;
    esac
    echo "applied $path"
  done
  pg_ctl stop --wait --mode fast
}

[[ $1 != -* ]] || set -- postgres "$@"
[[ $1 == postgres && ! ${2:-} =~ ^(--help|--version|-V)$ ]] || exec "$@"

setting POSTGRES_USER postgres
setting POSTGRES_DB "$POSTGRES_USER"
setting POSTGRES_PASSWORD
setting POSTGRES_INITDB_ARGS
mkdir -p "$PGDATA" /var/run/postgresql
chmod 00700 "$PGDATA" || true  # another user may own them
chmod 03775 /var/run/postgresql || true
if [ "$(id -u)" -eq 0 ]; then
  find "$PGDATA" /var/run/postgresql -not -user postgres -exec chown postgres {} +
  exec gosu postgres "$0" "$@"
fi

if [ -s "$PGDATA/PG_VERSION" ]; then
  echo "using the cluster in $PGDATA"
else
  create_cluster "${@:2}"
  fill_cluster "${@:2}"
  echo "created a cluster in $PGDATA"
fi
exec "$@"
