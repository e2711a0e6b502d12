#!/bin/sh
# Makes the default server listen on IPv6 too, if the kernel has IPv6 and the user has not replaced the file.
set -e
default=/etc/nginx/conf.d/default.conf
if [ -f /proc/net/if_inet6 ] && md5sum --check --status /etc/nginx/default.md5 2>/dev/null && touch $default; then
  sed -i 's/listen 80;/& listen [::]:80;/' $default
fi
