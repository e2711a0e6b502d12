#!/bin/sh
# Starts a command the way images on Alpine do: it gives the data directory to a user, and switches to that user.
set -e
if [ "$(id -u)" -eq 0 ]; then
  chown -R app:app /data
  exec switch-user app "$0" "$@"
fi
touch /data/started
owners=$(stat -c %U:%G /data /data/started | uniq)
[ "$owners" = app:app ] || { echo "/data belongs to $owners" >&2; exit 1; }
exec "$@"
