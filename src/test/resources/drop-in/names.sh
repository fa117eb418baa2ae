# `pgrep -x etcd`, `pkill etcdctl` and `start-stop-daemon --name etcd` read the name of a process from /proc.
ln -s "$server" etcd
ln -s "$ctl" etcdctl

server=./etcd start 0
[ "$(<"/proc/${pid[0]}/comm")" = etcd ]

./etcdctl --endpoints "$(url 0)" watch k >watch.log 2>&1 &
eventually grep -qx etcdctl "/proc/$!/comm"
