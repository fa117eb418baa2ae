# A pair and its backup on the host of SystemdIT. /nas stands for a file server, which has a share for the witness and one for
# the backup. The second member runs as another user, from copies of the first one's unit and drop-in.
# shellcheck shell=bash
export ETCDCTL_DIAL_TIMEOUT=60s ETCDCTL_COMMAND_TIMEOUT=60s
units=/etc/systemd/system
# shellcheck disable=SC2016 # systemd must not expand it either
backup='/srv/backups/a "b" 100% $c'

await() { # COMMAND...
  local end=$((SECONDS + 200))
  until "$@"; do
    ((SECONDS < end)) || return 1
    sleep 1
  done
}

explain() { systemctl status --no-pager --lines 0 akkad akkad-backup second; tail -n 8 /run/logs/*; }

prepare_shares() {
  groupadd witness && useradd --groups witness second && usermod --append --groups witness akkad &&
    mkdir -p /nas /mnt/shared && mount -t tmpfs nas /nas && touch /nas/up &&
    install -d -g witness -m 2775 /nas/shared/witness && install -d -o akkad "/nas/backups/${backup##*/}" &&
    printf '[Unit]\nAssertPathExists=/nas/up\n[Mount]\nWhat=/nas/backups\nWhere=/srv/backups\nOptions=bind\n' >$units/srv-backups.mount
}

start_second() {
  cp -r prod/n2 /var/lib/second && chown -R second: /var/lib/second &&
    cat /usr/lib/systemd/system/akkad.service $units/akkad.service.d/installed.conf |
    sed -E '/^(User|Group|Environment|[A-Za-z]+Directory)=/s/akkad/second/g; s|/etc/akkad/|/var/lib/second/|' >$units/second.service &&
    systemctl daemon-reload && systemctl start --no-block second && await is second running
}

# A FUSE mount whose server never answers hangs as a hard mount of NFS does. Without a server, it fails as a stale one does.
share_hangs() {
  umount --lazy --no-canonicalize /mnt/shared && exec 9<>/dev/fuse &&
    mount --no-canonicalize --internal-only -t fuse -o fd=9,rootmode=40000,user_id=0,group_id=0,allow_other share /mnt/shared
}

share_fails() { share_hangs && exec 9>&-; }

share_returns() { exec 9>&- && umount --lazy --no-canonicalize /mnt/shared && mount --bind /nas/shared /mnt/shared; }

property() { systemctl show --value --property "$2" "$1"; } # UNIT NAME

is() { [ "$(property "$1" SubState)" = "$2" ]; } # UNIT STATE

# Without a witness nobody takes over. It must not hang yet: both members use one kernel, which lets no signal end the wait
# of the second that looks up a name.
stop_without_witness() { share_fails && systemctl stop akkad-backup akkad; }

# The member counts as running only once it serves.
start_units() { systemctl start --no-block akkad akkad-backup && await is akkad running; }

# Unlike the status, the metric is not changed by the warnings that a busy machine causes.
pair_is() { # STATE
  curl -fsS --max-time 60 --cacert prod/admin/ca.pem --cert prod/admin/cert.pem --key prod/admin/key.pem https://127.0.0.1:2379/metrics |
    grep "^akkad_pair_state{state=\"$1\"} 1"
}

says() { akkadctl status | grep "$1"; } # TEXT

has_backup() { akkadutl backup list /etc/akkad/backup.yml | grep "to $1,"; } # REVISION

a_write_is_backed_up() {
  local revision
  revision=$(akkadctl put key value -w fields | sed -n 's/^"Revision" : //p') && [ -n "$revision" ] && await has_backup "$revision"
}

# It asks as root, so that only the sandbox can refuse.
may_write() { nsenter --mount --target "$(property "$1" MainPID)" test -w "$2"; } # UNIT PATH

is_confined() { # UNIT PATH...
  local path
  grep -P '^Seccomp:\t2$' "/proc/$(property "$1" MainPID)/status" || return
  for path in /etc/akkad /opt /usr /var/lib "${@:2}"; do
    ls -d "$path" && ! may_write "$1" "$path" || return
  done
}
