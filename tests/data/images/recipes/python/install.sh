#!/bin/sh
# Sets up Python with libraries for a web application, under the names that the official image gives the interpreter.
set -eu
install_packages
ln -s /usr/bin/python3 /usr/local/bin/python3
ln -s python3 /usr/local/bin/python
