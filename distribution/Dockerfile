# Build in the directory of the unpacked tarball: docker build -t everbook .
FROM debian:bookworm-slim

RUN apt-get -q update \
    && apt-get -q install -y --no-install-recommends openjdk-17-jre-headless \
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
VOLUME /etc/everbook /var/lib/everbook
USER everbook
WORKDIR /var/lib/everbook
ENTRYPOINT ["everbook"]
CMD ["--help"]
