# A member comes back at another address behind its name, as a pod does. The JDK is told to keep names for ever.
export AKKAD_JAVA_OPTS="$AKKAD_JAVA_OPTS -Djdk.net.hosts.file=$PWD/hosts -Dsun.net.inetaddr.ttl=-1"
cluster=(--initial-cluster "m0=$(peer 0),m1=http://pod:${port[5]}")
pod() {
  printf '127.0.0.1 localhost\n%s pod\n' "$1" >hosts
  : >m1.log
  launch 1 "${cluster[@]}" --listen-peer-urls "http://$1:${port[5]}" --initial-advertise-peer-urls "http://pod:${port[5]}"
}
pod 127.0.0.2
start 0 "${cluster[@]}"
stop 1
pod 127.0.0.3
ready 1
at 1 put k v
