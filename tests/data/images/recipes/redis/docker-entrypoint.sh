#!/bin/sh
# Starts Redis the way its official image does. As root, it gives the working directory to the user redis and runs
# itself again as that user, without capabilities.
set -e
case $1 in
  -* | *.conf) set -- redis-server "$@" ;;
esac
if [ "$1 $(id -u)" = 'redis-server 0' ]; then
  find . -not -user redis -exec chown redis:redis {} +
  exec setpriv --reuid redis --regid redis --clear-groups --no-new-privs \
    --inh-caps -all --ambient-caps -all --bounding-set -all "$0" "$@"
fi
umask 077
exec "$@"
