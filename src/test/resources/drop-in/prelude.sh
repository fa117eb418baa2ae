# What the scripts beside this one share. DropInIT runs each in an empty directory, with these variables:
#   server, ctl, utl         the programs under test: akkad's, or etcd's to prove the script
#   etcd, etcdctl, etcdutl   always etcd's
#   ports                    free ones: member N has the Nth for clients and the (N+4)th for peers
set -eEu
read -ra port <<<"$ports"
declare -A pid
trap 'echo "failed: ${BASH_SOURCE[0]##*/}:$LINENO $BASH_COMMAND" >&2; tail -n 3 ./*.log >&2' ERR
trap 'kill -9 $(jobs -p) 2>/dev/null || true; wait' EXIT

is_akkad() { [ "$server" != "$etcd" ]; }
url() { echo "http://127.0.0.1:${port[$1]}"; }
peer() { url $(($1 + 4)); }
at() { "$etcdctl" --endpoints "$(url "$1")" --command-timeout 30s "${@:2}"; }
web() { "$curl" -sk --noproxy '*' --max-time 30 "$@"; }

# launch N FLAG...
launch() {
  "$server" --name "m$1" --listen-client-urls "$(url "$1")" --advertise-client-urls "$(url "$1")" \
    --listen-peer-urls "$(peer "$1")" --initial-advertise-peer-urls "$(peer "$1")" "${@:2}" >"m$1.log" 2>&1 &
  pid[$1]=$!
}
ready() { logs "$1" 'serving client traffic'; }
start() { : >"m$1.log"; launch "$@"; ready "$1"; }
stop() { kill "${pid[$1]}"; wait "${pid[$1]}" || true; }
logs() { eventually grep -qs -- "$2" "m$1.log"; }

eventually() {
  local until=$((SECONDS + 90))
  until "$@" >last.log 2>&1; do
    ((SECONDS < until)) || { echo "never: $*" >&2; return 1; }
    sleep 0.1
  done
}

# says TEXT COMMAND...: its output must contain the text, whatever its exit code.
says() {
  local said
  said=$(trap - ERR; "${@:2}" 2>&1) || true
  [[ $said == *"$1"* ]] || { echo "${*:2} does not say '$1': ${said:0:600}" >&2; return 1; }
}
