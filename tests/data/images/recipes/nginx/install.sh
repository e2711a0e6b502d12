#!/bin/sh
# Sets up nginx with the layout of the official image: user 101, servers in conf.d, and logs on the standard streams.
set -eu
groupadd --system --gid 101 nginx
useradd --system --uid 101 --gid nginx --home-dir /nonexistent --shell /bin/false nginx
install_packages
rm -r /etc/nginx/sites-available /etc/nginx/sites-enabled
install -m 644 nginx.conf /etc/nginx/
install -m 644 default.conf /etc/nginx/conf.d/
md5sum /etc/nginx/conf.d/default.conf >/etc/nginx/default.md5
install docker-entrypoint.sh /
install -D -t /docker-entrypoint.d 10-ipv6.sh 20-templates.sh
ln -sf /dev/stdout /var/log/nginx/access.log
ln -sf /dev/stderr /var/log/nginx/error.log
