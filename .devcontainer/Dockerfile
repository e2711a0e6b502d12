# Debian 13 with GCC 16 and the rest of what tools/run and tools/test need, for machines that are not Debian.
# The tree is mounted, not copied: what is built, and every picture and site, stays on the host.
#
#   docker build -t orrery -f .devcontainer/Dockerfile tools/dev
#   docker run --rm -it -v "$PWD:/orrery" orrery
FROM gcc:16-trixie

# The lists of packages are those of the scripts.
COPY setup.sh /tmp/tools/dev/setup.sh
RUN bash -c '. /tmp/tools/dev/setup.sh && apt_install "${packages_base[@]}" "${packages_test[@]}" ca-certificates git' \
  && git config --system --add safe.directory /orrery \
  && rm -rf /tmp/tools /var/lib/apt/lists/*

ENV LANG=C.UTF-8 PATH=/orrery/build/tools:$PATH
WORKDIR /orrery
CMD ["bash"]
