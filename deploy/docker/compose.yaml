# Three members on one machine, for experiments, on client ports 2379, 22379 and 32379. Run in the checkout:
#   AKKAD_VERSION=$(deploy/version) docker compose -f deploy/docker/compose.yaml up --build
# Each member has its own volume. In production, run each on its own machine.
name: akkad

x-member: &member
  image: akkad:compose
  pull_policy: never
  restart: on-failure
  # On SIGTERM a member transfers leadership and exits within ten seconds, usually within two.
  stop_grace_period: 10s
  read_only: true
  tmpfs: [/tmp:exec]
  cap_drop: [ALL]
  security_opt: [no-new-privileges:true]
  mem_limit: 1g

x-environment: &environment
  ETCD_INITIAL_CLUSTER: n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380
  ETCD_INITIAL_CLUSTER_TOKEN: akkad-compose
  ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
  ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
  ETCD_AUTO_COMPACTION_RETENTION: 1h
  AKKAD_JAVA_OPTS: -Xmx512m

services:
  n1:
    <<: *member
    # One service builds the image of all: three builds of one tag at once can fail.
    build:
      context: ../..
      dockerfile: deploy/docker/Dockerfile
      args:
        VERSION: ${AKKAD_VERSION:-}
    environment:
      <<: *environment
      ETCD_NAME: n1
      ETCD_ADVERTISE_CLIENT_URLS: http://n1:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://n1:2380
      # The web page; uncomment its port too.
      # ETCD_LISTEN_PAGE_URL: http://0.0.0.0:2382
    ports:
      - "127.0.0.1:2379:2379"
      # - "127.0.0.1:2382:2382"
    volumes: ["n1:/var/lib/akkad"]
  n2:
    <<: *member
    environment:
      <<: *environment
      ETCD_NAME: n2
      ETCD_ADVERTISE_CLIENT_URLS: http://n2:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://n2:2380
    ports: ["127.0.0.1:22379:2379"]
    volumes: ["n2:/var/lib/akkad"]
  n3:
    <<: *member
    environment:
      <<: *environment
      ETCD_NAME: n3
      ETCD_ADVERTISE_CLIENT_URLS: http://n3:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://n3:2380
    ports: ["127.0.0.1:32379:2379"]
    volumes: ["n3:/var/lib/akkad"]

volumes:
  n1:
  n2:
  n3:
