# Keys, values and paths keep every byte, in the locale of cron.
export LC_ALL=C
odd=$'\xff\xc3'
c() { "$ctl" --endpoints "$(url 0)" --command-timeout 30s "$@"; }
start 0 --data-dir "größe$odd" --warning-apply-duration 90000µs
[ -d "größe$odd/member" ]

c put größe ü
says ü at 0 get größe
c put "k$odd" "v$odd"
says "v$odd" at 0 get "k$odd"
printf '\nput "\\xfe" quoted\nput t%s raw\n\n\n' "$odd" | c txn
says quoted at 0 get $'\xfe'
says raw at 0 get "t$odd"
at 0 role add r
c role grant-permission r read "k$odd"
says "k$odd" c role get r
says 'valid UTF-8' c role add "r$odd"
says "C ü$odd l$odd/" c lock "l$odd" -- sh -c 'echo "$LC_ALL $0 $ETCD_LOCK_KEY"' "ü$odd"
says '"größe"' c watch --rev 0x1 größe -- sh -c 'echo "$ETCD_WATCH_KEY"; false'
ETCDCTL_KEEPALIVE_TIME=5 c snapshot save "ü$odd.db"
"$utl" snapshot restore "ü$odd.db" --data-dir "neu$odd"
[ -f "ü$odd.db" ]
[ -d "neu$odd/member" ]
says '"clientURLs"' c member list -w json
says 'invalid duration' c get k --dial-timeout 3000000h
is_akkad || exit 0

at 0 put $'\xfd' other
says $'\xfd (added)\n+ other\n\xfe (added)' c diff '' --rev 1
says "k$odd (" c tree
says 'total (5 keys' c tree --depth 1
says 'not valid UTF-8' "$server" --name "$odd"
at 0 del größe
says $'deleted\nrevision 2 (version 1), created\n+ ü' c history größe
says 'no key' c history never
(exec 3>&1; echo 'watch k'; eventually sh -c 'echo progress >&3; grep -q notify watched') | c watch -i >watched || true
grep -q 'progress notify: ' watched
says 'does not use TLS' "$ctl" --endpoints "HTTPS://127.0.0.1:${port[0]}" --command-timeout 3s get k

# At a terminal
for i in $(seq 30); do at 0 put "dir$i/k" v; done
(eventually grep -q BUSIEST screen; printf q) | script -qfec "'$ctl' --endpoints $(url 0) top --interval 1s" /dev/null >screen
sed 's/\x1b\[[0-9]*[A-Za-z]//g;/BUSIEST/q' screen | tr -d '\r' | sed -n '/ENDPOINT/,$p' | sed 's/.*ENDPOINT/ENDPOINT/' >plain
[ "$(wc -L <plain)" -le 80 ]
[ "$(wc -l <plain)" = 15 ] # and as many busy prefixes as large ones: 8
source <("$ctl" completion bash)
COMP_WORDS=(akkadctl --endpoints host : 1 -w json lease gr) COMP_CWORD=8
_akkadctl
[ "${COMPREPLY[*]}" = grant ]
