# Images of one member: Debian with akkad and a trimmed Java 25 runtime. Build them in the checkout:
#   docker build -f deploy/docker/Dockerfile --build-arg VERSION="$(deploy/version)" -t "akkad:$(deploy/version --tag)" .
# `--target etcd` builds the one for kubeadm. The chart's tests build this file with buildah, and run the result.
FROM debian:12-slim AS build
RUN apt-get update && apt-get install --yes --no-install-recommends curl unzip ca-certificates
# Debian 12 has no Java 25.
COPY --from=eclipse-temurin:25-jdk /opt/java/openjdk /opt/java/openjdk
ENV JAVA_HOME=/opt/java/openjdk
COPY . /akkad
WORKDIR /akkad
# git's history is not in the context.
ARG VERSION=
RUN --mount=type=cache,target=/root/.m2 AKKAD_VERSION="$VERSION" MAVEN_OPTS=-XX:TieredStopAtLevel=1 \
    ./mvnw --quiet -Dmaven.test.skip verify

FROM debian:12-slim AS base
RUN --mount=type=bind,from=build,source=/akkad,target=/mnt \
    /mnt/deploy/docker/install /mnt/target/dist/akkad-*-linux-*.tar.gz
ENV AKKAD_CACHE_DIR=/var/cache/akkad AKKAD_FIT_HEAP=1 TMPDIR=/tmp
EXPOSE 2379 2380
STOPSIGNAL SIGTERM

# As etcd's own image: root, who alone may read kubeadm's keys, and no entry point.
FROM base AS etcd
CMD ["/usr/local/bin/etcd"]

FROM base AS akkad
USER 10001:10001
# Without --data-dir, the data goes to NAME.etcd in this directory.
WORKDIR /var/lib/akkad
VOLUME /var/lib/akkad
# Liveness, not readiness: restarting this member would not restore a lost majority.
HEALTHCHECK --interval=10s --timeout=5s --start-period=30s CMD ["curl", "-fsS", "http://127.0.0.1:2379/livez"]
ENTRYPOINT ["/usr/bin/akkad"]
