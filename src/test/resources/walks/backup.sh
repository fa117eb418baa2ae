# The secure cluster that the manual backs up and restores without akkadutl init.
# Needs hosts.sh.
# shellcheck shell=bash
unset -f akkad akkadctl # these pages' commands run as written, and must work at the first attempt
export ETCDCTL_DIAL_TIMEOUT=60s ETCDCTL_COMMAND_TIMEOUT=60s # for a busy machine
new_key=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes)

issue() { # NAME
  mkdir "$1" && cp ca.pem "$1"
  openssl req "${new_key[@]}" -subj "/CN=$1" -keyout "$1/key.pem" |
    openssl x509 -req -CA ca.pem -CAkey ca.key -CAcreateserial -out "$1/cert.pem" \
      -extfile <(printf '%s\n' subjectAltName=IP:127.0.0.1 extendedKeyUsage=serverAuth,clientAuth)
}

create_member() { # NAME CLIENT_URL PEER_URL
  issue "$1"
  cat >"$1/start" <<END
#!/bin/sh
cd $1 && exec akkad --name $1 --data-dir $1.etcd \
  --listen-client-urls $2 --advertise-client-urls $2 --listen-peer-urls $3 --initial-advertise-peer-urls $3 \
  --initial-cluster n1=https://10.0.0.1:2380,n2=https://10.0.0.2:2380,n3=https://10.0.0.3:2380 \
  --cert-file cert.pem --key-file key.pem --trusted-ca-file ca.pem --client-cert-auth \
  --peer-cert-file cert.pem --peer-key-file key.pem --peer-trusted-ca-file ca.pem --peer-client-cert-auth "\$@"
END
  chmod +x "$1/start"
}

start_members() { # TOKEN
  local name
  for name in n1 n2 n3; do
    "$name/start" --initial-cluster-token "$1" >"$name/log" 2>&1 &
    echo $! >"$name/pid"
  done
  until akkadctl endpoint health; do sleep 0.5; done
}

stop_members() {
  local pids
  mapfile -t pids < <(cat n?/pid)
  kill "${pids[@]}"
  wait "${pids[@]}"
}

create_cluster() {
  openssl req -x509 "${new_key[@]}" -subj /CN=ca -keyout ca.key -out ca.pem
  issue root
  create_member n1 https://10.0.0.1:2379 https://10.0.0.1:2380
  create_member n2 https://10.0.0.2:2379 https://10.0.0.2:2380
  create_member n3 https://10.0.0.3:2379 https://10.0.0.3:2380
  start_members first
  akkadctl user add root --no-password
  akkadctl user grant-role root root
  akkadctl auth enable
  akkadctl put app/greeting hello
}
