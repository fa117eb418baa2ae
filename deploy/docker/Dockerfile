# An image of one member: Debian with the akkad package installed. Build it in the checkout:
#   docker build -f deploy/docker/Dockerfile -t akkad:0.1.0 .
# DeployIT runs the same steps without a container engine; no test builds the image itself.
FROM debian:12-slim AS build
RUN apt-get update && apt-get install --yes --no-install-recommends openjdk-17-jdk-headless curl unzip ca-certificates
COPY . /akkad
WORKDIR /akkad
RUN --mount=type=cache,target=/root/.m2 ./mvnw --quiet -DskipTests verify

FROM debian:12-slim
# A fixed uid, so that volumes keep their owner; the package reuses this user. curl is for the health check.
RUN groupadd --system --gid 10001 akkad \
    && useradd --system --uid 10001 --gid akkad --home-dir /var/lib/akkad --shell /usr/sbin/nologin akkad
RUN --mount=type=bind,from=build,source=/akkad/target/akkad.deb,target=/tmp/akkad.deb \
    apt-get update \
    && apt-get install --yes --no-install-recommends curl systemd-standalone-sysusers /tmp/akkad.deb \
    && rm -rf /var/lib/apt/lists/* \
    && install -d -o akkad -g akkad -m 0700 /var/lib/akkad /var/cache/akkad \
    && for name in etcd etcdctl etcdutl; do ln -s /usr/bin/akkad /usr/local/bin/$name; done

USER 10001:10001
ENV AKKAD_CACHE_DIR=/var/cache/akkad
# The class-data archive speeds up starts, and must be built by the JVM that will use it.
RUN akkad --make-archive
# Without --data-dir, the data goes to NAME.etcd in this directory.
WORKDIR /var/lib/akkad
VOLUME /var/lib/akkad
EXPOSE 2379 2380
STOPSIGNAL SIGTERM
# Liveness, not readiness: restarting this member would not restore a lost majority.
HEALTHCHECK --interval=10s --timeout=5s --start-period=30s CMD ["curl", "-fsS", "http://127.0.0.1:2379/livez"]
ENTRYPOINT ["/usr/bin/akkad"]
