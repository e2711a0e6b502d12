# The image that fuzz-job.yaml runs: the program in /usr/bin/orrery and the shipped scenarios in /scenarios.
# The build context is a directory that contains the Debian 12 package:
#
#   tools/package && mkdir -p build-image && cp build-package/orrery_*.deb build-image/
#   docker build -t orrery:latest -f tools/cluster/Dockerfile build-image
FROM debian:12

COPY orrery_*.deb /tmp/orrery.deb
RUN apt-get update \
  && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends /tmp/orrery.deb \
  && rm -rf /tmp/orrery.deb /var/lib/apt/lists/* \
  && ln -s /usr/share/orrery/scenarios /scenarios

WORKDIR /out
ENTRYPOINT ["orrery"]
CMD ["--help"]
