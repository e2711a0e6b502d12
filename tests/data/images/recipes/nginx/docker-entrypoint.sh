#!/bin/sh
# Starts nginx the way its official image does: after the scripts in /docker-entrypoint.d, in the order of their names.
set -e
if [ "$1" = nginx ]; then
  find -L /docker-entrypoint.d -type f -executable | sort --version-sort | while read -r path; do
    echo "running $path"
    # shellcheck disable=SC1090  # the user's own scripts
    case $path in
      *.sh) "$path" ;;
      *.envsh) . "$path" ;;
    esac
  done
fi
exec "$@"
