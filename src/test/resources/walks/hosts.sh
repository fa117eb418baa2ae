# Lets one shell play the three hosts of the manual, so that its pages need no loops and no job control.
export PATH="$PWD/bin:$PWD/.cache/tools/bin:$PATH"
cd "$(mktemp -d)"

# `akkad --name NAME ...` runs the member in the background and records the command for `restart`.
akkad() {
  [ "$1" = --name ] || { command akkad "$@"; return; }
  printf '%q ' "$@" >"$2.flags"
  env akkad "$@" >>"$2.log" 2>&1 &
  echo $! >"$2.pid"
}

# Retries as an operator would while members start or elect a leader. Prints the output of the last attempt.
akkadctl() {
  local output
  until output=$(command akkadctl "$@"); do sleep 0.5; done
  printf '%s\n' "$output"
}

stop() { # SIGNAL NAME...
  local signal=$1 name
  shift
  for name; do kill "-$signal" "$(cat "$name.pid")"; done
  for name; do wait "$(cat "$name.pid")"; done
}

restart() { # NAME...
  local name
  for name; do eval "akkad $(cat "$name.flags")"; done
}
