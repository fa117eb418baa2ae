# The part of bin/akkad that only a checkout has: it builds the jar when that is missing or older than the sources.
# shellcheck shell=bash disable=SC2154 # bin/akkad sources this file, and sets home, jar and java_home

is_jar_stale() {
  local made
  for made in "$jar" "$home"/target/{akkad-{ctl,sim,bench}.jar,lib}; do
    [ -e "$made" ] || return 0
  done
  [ -n "$(find "$home"/{src/main,src/build/{java,steps.xml},pom.xml} -newer "$jar" -print -quit 2>/dev/null)" ]
}

# Whether the command $1 needs a build. Only the simulator needs the mutants.
is_stale() {
  is_jar_stale || { [ "$1" = sim ] && [ ! -f "$home/target/mutants.jar" ]; }
}

# Maven keeps a jar whose contents would not change. Its date changes only if it must, because the archives depend on it.
mark_jar_current() {
  ! is_jar_stale || touch -c "$jar"
}

# Filters Maven's output down to the start of four steps, which it knows by their goals or ids in pom.xml.
show_steps() {
  local line step
  while IFS= read -r line; do
    case $line in
      '[INFO] --- '*':generate ('*) step='generating sources' ;;
      '[INFO] --- '*' (default-compile) '*) step=compiling ;;
      '[INFO] --- '*' (default-jar) '*) step=packing ;;
      '[INFO] --- '*' (lambdas) '*) step='preparing the libraries' ;;
      *) continue ;;
    esac
    printf 'akkad:   %s (%d s)\n' "$step" "$SECONDS"
  done >&2
}

# Builds what the command $1 needs.
build() {
  is_stale "${1:-}" || return 0
  printf 'akkad: building %s, once\n' "$jar" >&2
  local log=$home/target/build.log maven=(./mvnw -B -Dmaven.test.skip=true -Dakkad.packages.skip)
  # The build ends before the optimizing compiler pays off.
  local -x MAVEN_OPTS=${MAVEN_OPTS:--XX:TieredStopAtLevel=1}
  [ "${1:-}" = sim ] || maven+=(-Pcluster)
  rm -f "$home/target/mutants.jar"
  [ ! -x "$java_home/bin/javac" ] || export JAVA_HOME=$java_home
  if ! (cd "$home" && "${maven[@]}" package) 2>&1 9>&- | tee "$log" | show_steps; then
    tail -n 40 "$log" >&2
    die "the build failed, see above and $log"
  fi
  mark_jar_current
}

# The version of the jar, or of the one that the next start will build.
checkout_version() {
  if [ -f "$home/target/version" ] && ! is_jar_stale; then
    printf '%s\n' "$(<"$home/target/version")"
  else
    "$home/deploy/version"
  fi
}
