# HTTP at the client port, and the ways to lay its listeners out.
secure=https://127.0.0.1:${port[0]}
start 0 --listen-client-urls "$(url 0),$secure" --auto-tls --quota-backend-bytes=-1 --snapshot-count 0 \
  --watch-progress-notify-interval 1ms --max-snapshots 3 --log-level INFO --max-txn-ops 1_000
logs 0 'is deprecated in 3.6'
logs 0 'adjusting watch progress notify interval'
logs 0 '"pre-vote":true'
logs 0 'elected leader'
"$etcdctl" --endpoints "$secure" --insecure-transport=false --insecure-skip-tls-verify \
  --dial-timeout 30s --command-timeout 30s put k v
says '"health":"true"' web "$secure/health"
says '"health":"true"' web --http1.1 "$secure/health"

says '"dbSize"' web -X POST "$(url 0)/v3/maintenance/status"
says 'bytes field key' web "$(url 0)/v3/kv/range" -d '{"key":1234}'
says "307 $(url 0)/health?a" web -w '%{http_code} %{redirect_url}' "$(url 0)//health?a"
says '404 page not found' web "$(url 0)/debug/pprof/"
says 'HTTP/1.1 200' web -i --http2 "$(url 0)/metrics"
head -c 5 /dev/zero >empty
says 'grpc-status: 0' web --http2 -H 'content-type: application/grpc' --data-binary @empty -o /dev/null -D - \
  "$secure/grpc.health.v1.Health/List"
printf '\nget k\n\n\n' | at 0 txn
web -H 'Accept-Encoding: gzip' "$(url 0)/metrics" | gunzip >metrics
grep -x 'etcd_server_quota_backend_bytes -1' metrics
grep -x 'etcd_server_request_duration_seconds_count{success="true",type="ReadonlyTxn"} 1' metrics
[ "$(grep -c '^etcd_server_healthcheck{' metrics || true)" = 0 ]

# Ten pings over TLS are all answered.
{
  printf 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0'
  printf '\0\0\10\6\0\0\0\0\0ping%04d' $(seq 10)
  eventually grep -q ping0010 pongs
} | "$openssl" s_client -quiet -no_ign_eof -nocommands -alpn h2 -connect "127.0.0.1:${port[0]}" >pongs
grep -q ping0010 pongs
[ "$(grep -c too_many_pings pongs || true)" = 0 ]

# The largest put: the id of the request counts, which is 9 bytes long or 10 by the member's id.
id=$(at 0 member list | cut -d, -f1)
largest=$((1572864 - 24 - (0x${id: -4} >= 0x8000) + (0x${id: -4} < 0x100) + (0x${id: -4} < 2)))
head -c $largest /dev/zero | at 0 put k
head -c $((largest + 1)) /dev/zero | says 'request is too large' at 0 put k

"$etcd" gateway start --endpoints "$(url 0)" --listen-addr "127.0.0.1:${port[2]}" 2>gateway.log &
"$etcd" grpc-proxy start --endpoints "$(url 0)" --listen-addr "127.0.0.1:${port[3]}" 2>proxy.log &
for front in 2 3; do
  eventually at $front put "front$front" through
  says through at $front watch --rev 1 "front$front" -- false
  says locked at $front lock l -- echo locked
done
at 0 compaction 3
logs 0 'finished scheduled compaction'
stop 0

AKKAD_JAVA_OPTS='-Xmx1g -XX:TieredStopAtLevel=1' start 0 --listen-client-http-urls "$(url 1)" --socket-reuse-port \
  --max-request-bytes 0x2000000 --bootstrap-defrag-threshold-megabytes 1000 \
  --snapshot-count 1 --snapshot-catchup-entries 1
logs 0 'Skipping defragmentation'
at 0 put k v
logs 0 'saved snapshot'
eventually says '"health":"true"' web "$(url 1)/health"
says refused eval 'web -f "$(url 0)/health" || echo refused'
says Error at 1 --command-timeout 1s get k
{ printf '{"key":"aw==","value":"'; head -c 16000000 /dev/zero | base64 -w0; printf '"}'; } >large
says '"revision"' web "$(url 1)/v3/kv/put" -d @large
server=$etcd start 2 --listen-client-urls "$(url 0)" --socket-reuse-port
