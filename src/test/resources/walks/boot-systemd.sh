#!/usr/bin/env bash
# Becomes the systemd of a container, whose files are those of this machine under a layer in memory.
#   boot-systemd.sh DIRECTORY JAVA_HOME
# SystemdHost runs it as the first process of new namespaces. Only DIRECTORY is shared with the machine for writing.
set -euo pipefail
directory=$1 java=$2 layer=$1/layer
[ $$ = 1 ]

make_root() {
  local root=$layer/root
  mkdir "$layer"
  mount -t tmpfs layer "$layer"
  mkdir "$root" "$layer/changes" "$layer/work"
  mount -t overlay -o "lowerdir=/,upperdir=$layer/changes,workdir=$layer/work" root "$root"
  mount -t proc proc "$root/proc"
  mount --bind -o ro "$root/proc/sys" "$root/proc/sys"
  mount -t sysfs -o ro sysfs "$root/sys"
  mount -t cgroup2 cgroups "$root/sys/fs/cgroup"
  mount -t tmpfs -o mode=755 run "$root/run"
  mount -t tmpfs -o mode=755 dev "$root/dev"
  mkdir -p "$root"/{dev/pts,dev/shm,run/java,run/machine} "$root$directory"
  cp -a /dev/{null,zero,full,random,urandom,tty,fuse} "$root/dev"
  mount -t devpts -o newinstance,ptmxmode=666 terminals "$root/dev/pts"
  ln -s pts/ptmx "$root/dev/ptmx"
  mount --bind -o ro "$java" "$root/run/java"
  mount --bind "$directory" "$root$directory"
  cd "$root"
  pivot_root . run/machine
  cd /
  umount --lazy /run/machine
  mount --make-rshared /
}

# None of the machine's services may start, and an akkad that it has installed must not show.
replace_units() {
  local target
  rm -rf /{etc,usr/lib,usr/local/lib,lib}/systemd/system{,-generators} /etc/akkad{,.installed} /etc/default/akkad* /var/lib/akkad{,-backup}
  mkdir -p /etc/systemd/system /run/systemd/system/service.d /run/logs
  for target in default sysinit basic multi-user; do
    echo '[Unit]' >"/run/systemd/system/$target.target"
  done
  cat >/run/systemd/system/service.d/test.conf <<'END'
[Service]
StandardOutput=append:/run/logs/%N
Environment=JAVA_HOME=/run/java AKKAD_NO_BUILD=1 "AKKAD_JAVA_OPTS=-Xmx256m -XX:TieredStopAtLevel=1"
END
}

make_root
replace_units
exec env -i container=akkad setpriv --bounding-set=-sys_boot,-sys_module,-sys_rawio,-sys_time /lib/systemd/systemd --log-target=null
