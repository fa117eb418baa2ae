# From etcd's directories to akkad's, and a journal on a volume of its own.
server=$etcd start 2
at 2 put k moved
at 2 snapshot save backup.db
stop 2
for i in 0 1; do
  "$etcdutl" snapshot restore backup.db --name m$i --data-dir m$i.etcd --initial-cluster "m0=$(peer 0),m1=$(peer 1)" \
    --initial-advertise-peer-urls "$(peer $i)" --wal-dir wal$i
  launch $i --wal-dir wal$i
done
ready 0
ready 1
says moved at 1 get k
at 0 put k 'in the journal'
grep -rq 'in the journal' wal0
stop 0
mv wal0 elsewhere
start 0 --wal-dir elsewhere
says 'in the journal' at 0 get k
is_akkad || exit 0

stop 0
cp -a m0.etcd copy
says 'in use' "$utl" log dump copy
cp -aL m0.etcd whole
"$utl" log dump whole
start 0 --data-dir whole --wal-dir whole/member/wal
stop 0
"$utl" log dump whole
[ ! -e m0.etcd/member/journal ]
"$utl" log dump --whole m0.etcd | sed -n 's/.*"data":"\([^"]*\)".*/\1/p' | base64 -d | grep -q 'in the journal'
server=$etcd launch 0
logs 0 'failed to create snapshot directory'
[ -z "$(ls -A m0.etcd/member/wal)" ]
mv elsewhere unmounted
launch 0 --wal-dir elsewhere
logs 0 'which is not there'
launch 2
logs 2 'akkadutl snapshot restore backup.db --bump-revision 0'
