#!/bin/sh
# Prints one line of a file every 100 ms, and then keeps running.
while read -r line; do
  echo "$line"
  sleep 0.1
done <"$1"
exec sleep 1000
