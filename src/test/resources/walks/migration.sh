# The three members of etcd that docs/operate/migrate.md assumes. Needs hosts.sh.
# shellcheck shell=bash
unset -f akkadctl # this page's commands must work at the first attempt
export ETCDCTL_DIAL_TIMEOUT=60s ETCDCTL_COMMAND_TIMEOUT=60s
old=http://10.0.0.1:2379,http://10.0.0.2:2379,http://10.0.0.3:2379

# `etcd --name NAME ...` runs the member in the background.
etcd() {
  env etcd "$@" >>"etcd-$2.log" 2>&1 &
  echo $! >"etcd-$2.pid"
}

# Waits until every member has a leader. Unlike `endpoint health`, this also works on a standby.
await() { # ENDPOINTS
  until [ "$(akkadctl --endpoints "$1" endpoint status -w fields | grep -c '^"Leader" : [1-9]')" = 3 ]; do
    sleep 0.5
  done
}

start_member() { # NAME CLIENT_URL PEER_URL
  etcd --name "$1" --data-dir "$1.etcd" \
    --listen-client-urls "$2" --advertise-client-urls "$2" --listen-peer-urls "$3" --initial-advertise-peer-urls "$3" \
    --initial-cluster n1=http://10.0.0.1:2380,n2=http://10.0.0.2:2380,n3=http://10.0.0.3:2380
}

start_etcd() {
  start_member n1 http://10.0.0.1:2379 http://10.0.0.1:2380
  start_member n2 http://10.0.0.2:2379 http://10.0.0.2:2380
  start_member n3 http://10.0.0.3:2379 http://10.0.0.3:2380
  await "$old"
}

stop_etcd() {
  stop TERM etcd-n1 etcd-n2 etcd-n3
}
