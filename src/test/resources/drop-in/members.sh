# Members meet at a discovery service, come and go, and lose their majority.
server=$etcd start 3
at 3 put /_etcd/registry/t/_config/size 2
meet=(--discovery-token t --discovery-endpoints "$(url 3)" --pre-vote=false --bcrypt-cost 4)
launch 0 "${meet[@]}"
start 1 "${meet[@]}"
ready 0
says "$(at 0 member list | grep m1 | cut -d, -f1)" at 3 get --prefix /_etcd/registry/t/members
launch 2 "${meet[@]}" --data-dir late
logs 2 'cluster is full'
wait "${pid[2]}" || true
stop 3

at 0 role add r
at 0 role add 😀
at 0 role add ～
says $'r\n～\n😀' at 0 role list
at 0 role grant-permission r readwrite b d
eventually says header web "$(url 0)/v3/auth/role/grant" -d '{"name":"r","perm":{"permType":7,"key":"eA=="}}'
says '"permType":7' web "$(url 1)/v3/auth/role/get" -d '{"role":"r"}'
at 0 user add root:p
at 0 user add u:p
at 0 user grant-role u r
at 0 auth enable
logs 0 'enabled authentication'
at 0 --user u:p get b a
at 0 --user u:p del b b
says 'permission denied' at 0 --user u:p get x
token=$(web "$(url 0)/v3/auth/authenticate" -d '{"name":"root","password":"p"}' | sed 's/.*"token": *"//;s/".*//')
as_root() { web "$(url "$1")/v3/$2" -H "Authorization: $token" -d "${3:-}"; }
root() { at "$1" --dial-timeout 30s --user root:p "${@:2}"; }

eventually root 0 member add m2 --learner --peer-urls "$(peer 2)"
start 2 --initial-cluster "m0=$(peer 0),m1=$(peer 1),m2=$(peer 2)" --initial-cluster-state existing
logs 0 'added member'
if is_akkad; then # where every new member joins by a snapshot
  logs 2 'applied snapshot'
  logs 0 'updated cluster version'
  eventually grep -q 'sent database snapshot' m0.log m1.log
fi
id=$(root 0 member list | grep m2 | cut -d, -f1)
# One curl sends both: the second must arrive before the learner hears of the first. etcd loses that race at times.
promote() {
  web -f "$(url 0)/v3/cluster/member/promote" -H "Authorization: $token" -d "$(printf '{"ID":"%u"}' "0x$id")" \
    --next -s --noproxy '*' "$(url 2)/v3/kv/range" -H "Authorization: $token" -d '{"key":"aw=="}' -o first
}
eventually says members promote
! is_akkad || says '"revision"' cat first
eventually says '"revision"' as_root 2 kv/put '{"key":"aw=="}'
eventually root 0 member remove "$id"
logs 0 'removed member'

stop 1
eventually says 'NO LEADER' web "$(url 0)/health"
logs 0 'serving /health false'
says 'context deadline exceeded' as_root 0 auth/user/list &
listing=$!
says 'no leader' as_root 0 cluster/member/promote '{"ID":1}'
wait $listing
term() { as_root 0 maintenance/status | sed 's/.*"raftTerm": *"//;s/".*//'; }
current_term() { web "$(url 0)/debug/vars" | grep -o '"term":[0-9]*' | cut -d: -f2; }
before=$(term)
# Without a pre-vote it campaigns in vain. The status has the applied term, and does not show that.
eventually eval '(($(current_term) > before))'
[ "$(term)" = "$before" ]

start 1 "${meet[@]}" # the service is not asked again
