# Build in the directory of the unpacked tarball: docker build -t everbook .
FROM debian:bookworm-slim

RUN apt-get -q update \
    && apt-get -q install -y --no-install-recommends openjdk-17-jre-headless curl \
    && rm -rf /var/lib/apt/lists/*
RUN useradd --uid 10001 --user-group --home-dir /var/lib/everbook --shell /usr/sbin/nologin everbook \
    && install -d -m 700 -o everbook -g everbook /etc/everbook /var/lib/everbook \
    && ln -s /opt/everbook/bin/everbook /usr/local/bin/everbook

COPY bin /opt/everbook/bin
COPY lib /opt/everbook/lib
COPY LICENSE /opt/everbook/LICENSE
RUN everbook classes

# These variables make 'everbook init' write to the two volumes.
ENV XDG_CONFIG_HOME=/etc XDG_DATA_HOME=/var/lib
# A site serves its health checks on a free loopback port, so that containers on the host's network do not collide.
ENV EVERBOOK_HEALTH=127.0.0.1:0 EVERBOOK_HEALTH_FILE=/dev/shm/everbook-health
HEALTHCHECK --interval=10s --start-period=5m CMD ! grep -qzx site /proc/1/cmdline \
    || curl -fsS --noproxy '*' "$(cat "$EVERBOOK_HEALTH_FILE")"
VOLUME /etc/everbook /var/lib/everbook
USER everbook
WORKDIR /var/lib/everbook
ENTRYPOINT ["everbook"]
CMD ["--help"]
