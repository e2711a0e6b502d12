# The image that fuzz-job.yaml runs: the program in /usr/bin/orrery and the shipped scenarios in /scenarios.
# The build context is a directory that contains the archive:
#
#   tools/package && mkdir -p build-image && cp build-package/orrery_linux_*.tar.gz build-image/
#   docker build -t orrery:latest -f tools/cluster/Dockerfile build-image
FROM debian:12

COPY orrery_linux_*.tar.gz /tmp/orrery.tar.gz
RUN apt-get update \
  && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
    fonts-dejavu-core fonts-liberation graphviz poppler-utils \
  && tar -xzf /tmp/orrery.tar.gz -C /usr --strip-components=1 \
  && rm -rf /tmp/orrery.tar.gz /var/lib/apt/lists/* \
  && ln -s /usr/share/orrery/scenarios /scenarios

WORKDIR /out
ENTRYPOINT ["orrery"]
CMD ["--help"]
