# The site that the pages about a production cluster assume: four hosts and an S3 server. ProductionIT runs this in network,
# mount and process namespaces of its own, which have no route out.
# shellcheck shell=bash
site=$PWD
mount -t tmpfs tmpfs /run && mkdir /run/package /run/bin /run/java || return
mount --bind package /run/package && mount --bind "$JAVA_HOME" /run/java || return
install "$WALKS/systemctl" /run/bin
export PATH=/run/bin:/run/package/usr/bin:/usr/sbin:/sbin:$PATH JAVA_HOME=/run/java HOME=$site AKKAD_NO_BUILD=1
export AKKAD_JAVA_OPTS='-Xmx256m -XX:TieredStopAtLevel=1' ETCDCTL_DIAL_TIMEOUT=60s ETCDCTL_COMMAND_TIMEOUT=60s
export AWS_EC2_METADATA_DISABLED=true
unset {http,https}_proxy {HTTP,HTTPS}_PROXY

# Each host has its own network, /etc and /var.
ssh() { # ADDRESS sudo COMMAND...
  # shellcheck disable=SC2016 # for the host's shell
  env -i PATH="$PATH" JAVA_HOME="$JAVA_HOME" AKKAD_NO_BUILD=1 AWS_EC2_METADATA_DISABLED=true AKKAD_JAVA_OPTS="$AKKAD_JAVA_OPTS" \
    nsenter --net="/run/netns/$1" unshare --mount sh -ec '
      cd "$0"; mount --bind etc /etc; mount --bind var /var; cd home; [ "$1" != sudo ] || shift; exec "$@"' "$site/$1" "${@:2}"
}

scp() { cp "$1" "$2" "$site/${3%:}/home"; }

image() { # ADDRESS
  rm -rf "${site:?}/$1" && mkdir -p "$1"/{home,var/{lib,log,tmp}} && chmod 1777 "$1/var/tmp" && cp -a /etc "$1" &&
    mkdir -p "$1/etc/systemd/system" && cp -r package/etc/default "$1/etc" &&
    grep ^akkad: package/etc/passwd >>"$1/etc/passwd" && grep ^akkad: package/etc/group >>"$1/etc/group"
}

await() { # COMMAND...
  local end=$((SECONDS + 150))
  until "$@"; do
    ((SECONDS < end)) || { tail -n 8 10.*/var/log/*.log; return 1; }
    sleep 1
  done
}

serves() { # VOTERS
  local quick=(env ETCDCTL_DIAL_TIMEOUT=5s ETCDCTL_COMMAND_TIMEOUT=5s "$ETCDCTL")
  [ "$("${quick[@]}" member list | grep -c ', started, .*false$')" = "$1" ] && "${quick[@]}" endpoint health --cluster
}

has_backup() { akkadutl backup list prod/admin/backup.yml | grep "to $1,"; }

present_renewed_certificates() {
  local i port
  for i in 1 2 3; do
    for port in 2379:server 2380:peer; do
      "$OPENSSL" s_client -connect "10.0.0.$i:${port%:*}" </dev/null | "$OPENSSL" x509 | cmp - "prod/n$i/${port#*:}.pem" || return
    done
  done
  [ "$(cat 10.*/var/log/akkad.log | grep -c 'starting an etcd server')" = 3 ] &&
    [ -z "$(find 10.*/etc/akkad prod -type f -perm /077)" ] && grep -q app/greeting 10.*/var/log/akkad/audit.log
}

present_new_keys() { # HOST...
  local i
  for i; do
    "$OPENSSL" s_client -connect "10.0.0.$i:2380" </dev/null | "$OPENSSL" x509 | cmp - "prod/n$i/peer.pem" || return
  done
}

as() { # FOLDER COMMAND...
  # shellcheck source=/dev/null
  (. "$1/env" && "${@:2}")
}

web() { # FOLDER URL ARGUMENT...
  "$CURL" -fsS --noproxy '*' --cacert "$1/ca.pem" --cert "$1/cert.pem" --key "$1/key.pem" "${@:2}"
}

curl_logs_in() {
  "$ETCDCTL" user add browser:secret &&
    web prod/clients/app https://10.0.0.1:2379/v3/auth/authenticate -d '{"name": "browser", "password": "secret"}' | grep token &&
    ! web prod/clients/app https://10.0.0.1:2379/v3/kv/range -d '{"key": "YXBwLw=="}'
}

have_the_quota() { # HOST...
  local i
  for i; do
    web prod/admin "https://10.0.0.$i:2379/metrics" | grep -E '^etcd_server_quota_backend_bytes 8\.?589934592' || return
  done
}

# shellcheck disable=SC2029 # for this shell
pid_of() { ssh "10.0.0.$1" systemctl show "$2"; } # HOST UNIT

backs_up() { [ "$(pid_of "$1" akkad-backup)" != 0 ] && grep 'continues after revision' "10.0.0.$1/var/log/akkad-backup.log"; } # HOST

backup_has_reported() { akkadctl status | grep 'The last reported backup'; }

has_last_write() { has_backup "$("$ETCDCTL" get app/ -w fields | sed -n 's/^"Revision" : //p')"; }

app_writes() { # [FOLDER]
  as "${1:-prod/clients/app}" env ETCDCTL_DIAL_TIMEOUT=8s ETCDCTL_COMMAND_TIMEOUT=8s "$ETCDCTL" put app/last 1
}

watch_as_app_and_root() {
  (as prod/clients/app "$ETCDCTL" watch app/watched >app.watch 2>&1 &)
  ("$ETCDCTL" watch app/watched >root.watch 2>&1 &)
  await both_see before
  closings_of_root >root.closed
}

# Moving the backup has revoked a key of root, whose connections may still have been open.
closings_of_root() { sed -n '/closing the connection of root/p' 10.*/var/log/akkad.log; }

both_see() { "$ETCDCTL" put app/watched "$1" && grep -q "$1" root.watch && grep -q "$1" app.watch; }

# A request makes each member read its list at once.
only_app_is_closed() {
  "$ETCDCTL" endpoint health && grep -q 'closing the connection of app' 10.*/var/log/akkad.log &&
    "$ETCDCTL" put app/watched after && grep -q after root.watch && ! grep -q after app.watch &&
    closings_of_root | cmp -s - root.closed
}

is_cut_off() { web prod/admin "https://10.0.0.$1:2379/metrics" | grep -x 'etcd_server_has_leader 0'; } # HOST

is_refused_while_members_serve() {
  ssh 10.0.0.1 akkadutl recover --config-file /etc/akkad/akkad.yml 2>&1 | grep 'has a majority.*n3' &&
    akkadutl recover --config-file prod/n1/akkad.yml --identity prod/backup.key 2>&1 | grep 'n1 runs on another host'
}

lose() { # HOST...
  local i
  for i; do
    ssh "10.0.0.$i" systemctl kill akkad akkad-backup && image "10.0.0.$i" || return
  done
}

# New hosts get the old folders, at first while the backup cannot be read.
wait_for_the_backup() {
  ip -n 10.0.0.1 route add prohibit 10.0.0.9
  install_on 3 && await grep -q 'n1: no answer.*akkadutl recover' 10.0.0.3/var/log/akkad.log && install_on 4 1 || return
  await grep -q 'may hold a cluster, and cannot be read' 10.0.0.4/var/log/akkad.log || return
  ip -n 10.0.0.1 route del prohibit 10.0.0.9
  await grep -q 'the backup holds a cluster.*akkadutl recover' 10.0.0.3/var/log/akkad.log
}

ip link set lo up && ip link add site type bridge && ip address add 10.0.0.9/24 dev site && ip link set site up || return
for i in 1 2 3 4; do
  ip netns add 10.0.0.$i && ip link add host$i type veth peer name eth0 netns 10.0.0.$i && ip link set host$i master site up &&
    ip -n 10.0.0.$i address add 10.0.0.$i/24 dev eth0 && ip -n 10.0.0.$i link set eth0 up && ip -n 10.0.0.$i link set lo up &&
    image 10.0.0.$i || return
done
printf '[default]\naws_access_key_id = test-admin\naws_secret_access_key = test-secret\n' >credentials
(MINIO_ROOT_USER=test-admin MINIO_ROOT_PASSWORD=test-secret MINIO_BROWSER=off MINIO_UPDATE=off \
  "$MINIO/minio" server --quiet --address 10.0.0.9:9000 objects >minio.log 2>&1 &)
MC_HOST_site=http://test-admin:test-secret@10.0.0.9:9000 await "$MINIO/mc" mb site/backups
