# The part of bin/akkad that only a checkout has: it builds the jar when that is missing or older than the sources.
# shellcheck shell=bash disable=SC2154 # bin/akkad sources this file, and sets home, jar and java_home

is_stale() {
  [ ! -f "$jar" ] || [ ! -f "$home/target/mutants.jar" ] || [ ! -f "$home/target/akkad-ctl.jar" ] ||
    [ ! -d "$home/target/lib" ] || [ -n "$(find "$home/src/main" "$home/pom.xml" -newer "$jar" -print -quit 2>/dev/null)" ]
}

# Filters Maven's output down to the start of each step.
show_steps() {
  local line
  while IFS= read -r line; do
    case $line in
      '[INFO] --- '*) line=${line#*:*:}; printf 'akkad:   %s (%d s)\n' "${line%% *}" "$SECONDS" ;;
    esac
  done >&2
}

build() {
  is_stale || return 0
  printf 'akkad: building %s, once\n' "$jar" >&2
  local log=$home/target/build.log
  [ ! -x "$java_home/bin/javac" ] || export JAVA_HOME=$java_home
  if ! (cd "$home" && ./mvnw -B -Dmaven.test.skip=true package) 2>&1 9>&- | tee "$log" | show_steps; then
    tail -n 40 "$log" >&2
    die "the build failed, see above and $log"
  fi
  touch "$jar"
}

# The version of the jar, or of the one that the next start will build.
checkout_version() {
  if [ -f "$home/target/version" ] && ! is_stale; then
    printf '%s\n' "$(<"$home/target/version")"
  else
    "$home/deploy/version"
  fi
}
