# Many clients of the gateway at $url move a megabyte each at the same moment: as puts, and as the observers of an
# election. A member may refuse some of them for lack of memory, but it must answer each, and serve some whole.
# shellcheck shell=bash
# shellcheck disable=SC2154 # the caller sets url and curl
readonly clients=12
# A call may also outlast its time-out, or the site's token of ten seconds.
readonly refused='too many requests|exceeds available memory|needs the memory|timed out|invalid auth token'
admin=$PWD/prod/admin
work=$(mktemp -d) && cd "$work" || exit
observers=()
# An observer may have ended already, with a refusal or with its token.
trap 'kill "${observers[@]}" 2>/dev/null || true; rm -r "$work"' EXIT

web=("$curl" -sSN --noproxy '*' --max-time 120 --cacert "$admin/ca.pem" --cert "$admin/cert.pem" --key "$admin/key.pem")
field() { sed -n "s/.*\"$1\":\"\([^\"]*\)\".*/\1/p"; }
log_in() { token=$("${web[@]}" "$url/v3/auth/authenticate" -d '{"name": "bulky", "password": "secret"}' | field token); }
call() { "${web[@]}" -H "Authorization: $token" "$url/v3/$1" -d "$2"; }

# A single client comes back after a refusal. Prints the first other answer.
insist() { # PATH BODY
  local end=$((SECONDS + 60))
  while log_in && call "$1" "$2" >answer && ((SECONDS < end)); do
    [ -z "$token" ] || grep -qE "$refused" answer || break
    sleep 1
  done
  cat answer
}

is_acknowledged() { grep -q '"revision"'; }
has_the_value() { head -n 1 | field value | tr -d '\n' | cmp -s - value; }

# Each answer must pass the test or be a refusal, and at least one must pass.
judge() { # TEST ANSWER...
  local answer served=0
  for answer in "${@:2}"; do
    if "$1" <"$answer"; then
      served=$((served + 1))
    else
      head -n 1 "$answer" | grep -qE "$refused" || { echo "$answer: $(head -c 300 "$answer")" >&2 && return 1; }
    fi
  done
  echo "$served of $clients pass $1"
  ((served > 0))
}

head -c 1000000 /dev/urandom | base64 -w0 >value
name=$(printf app/large | base64)
printf '{"key": "%s", "value": "%s"}' "$name" "$(<value)" >put.json

log_in
for i in $(seq $clients); do call kv/put @put.json >"put.$i" & done
# On busy processors the requests take longer to arrive than an unused token lasts.
while [ -n "$(jobs -pr)" ]; do call kv/range '{"key": "YXBwLw=="}' >/dev/null && sleep 1; done
wait
judge is_acknowledged put.[0-9]*
insist kv/range "{\"key\": \"$name\"}" | has_the_value

# The lease outlasts the observers, and a run that fails leaves no leader in the way of the next.
name=$(printf %s "app/election/${PWD##*/}" | base64)
lease=$(insist lease/grant '{"TTL": 300}' | field ID)
printf '{"name": "%s", "lease": "%s", "value": "%s"}' "$name" "$lease" "$(<value)" >campaign.json
insist election/campaign @campaign.json | grep '"leader"' >/dev/null
log_in
for i in $(seq $clients); do
  "${web[@]}" -H "Authorization: $token" "$url/v3/election/observe" -d "{\"name\": \"$name\"}" >"observer.$i" &
  observers[i]=$!
done
for i in $(seq $clients); do
  while kill -0 "${observers[i]}" 2>/dev/null && [ "$(wc -l <"observer.$i")" = 0 ]; do sleep 0.2; done
done
judge has_the_value observer.*
# A revocation that has timed out may have taken effect.
insist lease/revoke "{\"ID\": \"$lease\"}" | grep -qE '"revision"|lease not found'
