# What ReleasedSiteIT does with a site that a release has made. It runs in a network namespace of its own, so the members keep the
# ports that their files and their data name.
# shellcheck shell=bash
set -o pipefail
export PATH=$CHECKOUT/bin:$PATH:/usr/sbin:/sbin TMPDIR=$PWD AKKAD_NO_BUILD=1 ETCDCTL_DIAL_TIMEOUT=60s ETCDCTL_COMMAND_TIMEOUT=60s
unset {http,https}_proxy {HTTP,HTTPS}_PROXY
started=()

etcdctl() { "$ETCDCTL" "$@"; }

# Only the path of the backup or the witness is changed.
unpack() { # SAMPLE DIRECTORY
  mkdir "$TMPDIR/$2" && cd "$TMPDIR/$2" && tar xf "$CHECKOUT/src/test/resources/released-sites/$1.tar.gz" || return
  find prod -name '*.yml' -exec sed -i -E "s,/var/tmp/akkad-(sample|pair),$PWD," {} + || return
  # shellcheck source=/dev/null
  . prod/admin/env
}

# This certificate alone ends in January 2028. From then on, it is renewed first, as its owner would do.
renew_if_due() { "$OPENSSL" x509 -checkend 3600 -in prod/clients/app/cert.pem >/dev/null || akkadutl renew prod; }

# Of all that the members do not write themselves.
fingerprints() { find prod -name data -prune -o -type f ! -name 'audit.log*' -exec sha256sum {} + | sort; }

# The folders of the jars that the three members run.
running_jars() {
  local pid
  for pid in "${started[@]:0:3}"; do readlink "/proc/$pid/fd/"*; done | sed -n 's,/akkad\.jar$,,p' | sort -u
}

start() { # MEMBER...
  local member
  for member; do
    akkad --config-file "prod/$member/akkad.yml" >>"$member.log" 2>&1 &
    started+=($!)
  done
}

released() { PATH=$RELEASED/bin:$PATH "$@"; } # COMMAND...

# Of the members that were started first.
restart_in_turn() {
  local i
  for i in 0 1 2; do
    kill "${started[i]}" || return
    wait "${started[i]}"
    akkad --config-file "prod/n$((i + 1))/akkad.yml" >>"n$((i + 1)).log" 2>&1 &
    started[i]=$!
    await serves 3 >/dev/null && await has_written $(($(wc -l <written) + 3)) || return
  done
}

# Until the file stop exists. The file written lists the acknowledged keys.
start_writer() {
  touch written
  for ((n = 0; n < 100000; n++)); do
    [ ! -e stop ] || break
    ! as app etcdctl put "app/written/$n" 1 >/dev/null 2>&1 || echo "app/written/$n" >>written
    sleep 0.2
  done &
  writer=$!
}

stop_writer() { touch stop && wait "$writer"; }

has_written() { (($(wc -l <written) >= $1)); } # COUNT

start_backup() {
  akkadctl backup run prod/n1/backup.yml >backup.log 2>&1 &
  started+=($!)
}

kill_started() {
  kill -KILL "${started[@]}" || return
  wait "${started[@]}"
  started=()
}

# It may have exited by itself.
kill_last() {
  kill -KILL "${started[-1]}" 2>/dev/null
  wait "${started[-1]}"
  unset 'started[-1]'
}

await() { # COMMAND...
  local end=$((SECONDS + 150))
  until "$@"; do
    ((SECONDS < end)) || { tail -n 8 ./*.log; return 1; }
    sleep 0.5
  done
}

serves() { # VOTERS
  local quick=(env ETCDCTL_DIAL_TIMEOUT=5s ETCDCTL_COMMAND_TIMEOUT=5s "$ETCDCTL")
  [ "$("${quick[@]}" member list | grep -c ', started, .*false$')" = "$1" ] && "${quick[@]}" endpoint health --cluster
}

at() { ETCDCTL_ENDPOINTS=https://127.0.0.1:$1 "${@:2}"; } # PORT COMMAND...

as() { # CLIENT COMMAND...
  # shellcheck source=/dev/null
  (. "prod/clients/$1/env" && "${@:2}")
}

refuses() { # PORT CLIENT MEMBER
  at "$1" etcdctl get k && ! as "$2" at "$1" env ETCDCTL_DIAL_TIMEOUT=3s ETCDCTL_COMMAND_TIMEOUT=3s "$ETCDCTL" get k &&
    grep -q 'certificate serial .* revoked' "$3.log"
}

keys() { etcdctl get --prefix '' -w fields | grep -E '^"(Key|Value|CreateRevision|ModRevision|Version|Lease)"'; }

has_backup() { akkadutl backup list prod/admin/backup.yml | grep "to $1,"; } # REVISION

presents() { # PORT CERTIFICATE
  { "$OPENSSL" s_client -connect "127.0.0.1:$1" </dev/null || true; } | "$OPENSSL" x509 | cmp - "$2"
}

ip link set lo up
