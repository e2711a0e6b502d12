#!/bin/sh
# Turns each /etc/nginx/templates/NAME.template into conf.d/NAME. Only environment variables that are set are replaced,
# so nginx's own variables, such as $host, stay as they are.
set -e
cd "${NGINX_ENVSUBST_TEMPLATE_DIR:-/etc/nginx/templates}" 2>/dev/null || exit 0
output=${NGINX_ENVSUBST_OUTPUT_DIR:-/etc/nginx/conf.d}
if [ ! -w "$output" ]; then
  echo "cannot write to $output"
  exit 0
fi
variables=$(awk 'BEGIN { for (name in ENVIRON) print "$" name }')
find -L . -type f -name '*.template' | while read -r template; do
  mkdir -p "$output/${template%/*}"
  envsubst "$variables" <"$template" >"$output/${template%.template}"
done
