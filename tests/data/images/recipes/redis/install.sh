#!/bin/sh
# Sets up Redis with the layout of the official image: user 999, data in /data, and no configuration file.
set -eu
groupadd --system --gid 999 redis
useradd --system --uid 999 --gid redis --home-dir /data redis
install_packages
install -d -o redis -g redis /data
install docker-entrypoint.sh /usr/local/bin/
# The official image compiles Redis with protected mode off. Debian's binary needs a flag for that.
# shellcheck disable=SC2016
printf '#!/bin/sh\nexec /usr/bin/redis-server "$@" --protected-mode no\n' >/usr/local/bin/redis-server
chmod +x /usr/local/bin/redis-server
