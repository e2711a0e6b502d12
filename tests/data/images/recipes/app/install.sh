#!/bin/sh
# Adds the shop, with a user of its own. That user owns /ledger, so it also owns a volume that is mounted there.
set -eu
useradd --uid 1000 --user-group --home-dir /app app
install_packages
install -d -o app -g app /app /ledger
install -o app -g app -m 644 ./*.py /app/
