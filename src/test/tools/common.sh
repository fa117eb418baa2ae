# shellcheck shell=bash disable=SC2034 # the variables are for the scripts that source this file
# What bin/check, .ci/run and the scripts of this directory share.
unset CDPATH # with it, cd prints where it went

home=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
tools=$home/.cache/tools
# The exit code when nothing has failed, but this machine could not run all tests of a group.
incomplete=3
# What the jars are built from, and what the packages hold besides.
program_sources=(pom.xml .mvn src/build src/main)
package_sources=(bin deploy docs src/it LICENSE NOTICE {README,CHANGELOG,CONTRIBUTING,SECURITY}.md)

say() { printf 'check: %s\n' "$*" >&2; }

die() { say "$@"; exit 2; }

# Whether all these programs are on the path.
has() { type -P "$@" >/dev/null; }

in_ci() { [[ ! ${CI:-0} =~ ^(0|false)$ ]]; }

# Whether these sources are a git checkout, and not merely inside one.
has_git() { [ -e "$home/.git" ] && git -C "$home" rev-parse --verify HEAD &>/dev/null; }

# The home of the JDK that Maven uses. The `java` on the path may be a version manager's shim.
jdk() { java_property java.home; }

java_property() {
  "${JAVA_HOME:+$JAVA_HOME/bin/}java" -XshowSettings:properties -version 2>&1 | sed -n "s/^ *$1 = //p"
}

# Whether the stamp $1 has the text $2, and none of the paths that follow has changed since it was written.
is_current() {
  [ -f "$1" ] && [ "$(<"$1")" = "$2" ] && [ -z "$(find "${@:3}" -newer "$1" -print -quit 2>&1)" ]
}

# Runs the command that follows $2. If that succeeds, the stamp $1 gets the text $2 and the date of its start.
stamped() {
  rm -f "$1" && printf '%s\n' "$2" >"$1.part" && "${@:3}" && mv "$1.part" "$1"
}

# Sets `groups` to the long groups of src/test/groups, in its order, and an array by name for each of its columns.
read_groups() {
  local words name
  declare -gA tier_of percent_of forks_of first_of needs_of guards_of
  groups=()
  while read -ra words; do
    case ${words[0]:-#} in
      '#'*) ;;
      first:) first_of[$name]=${words[*]:1} ;;
      needs:) needs_of[$name]=${words[*]:1} ;;
      guards:) guards_of[$name]+=" ${words[*]:1}" ;;
      *)
        name=${words[0]}
        tier_of[$name]=${words[1]} percent_of[$name]=${words[2]} forks_of[$name]=${words[3]}
        first_of[$name]='' needs_of[$name]='' guards_of[$name]=''
        [ "$name" = check ] || groups+=("$name") ;;
    esac
  done <"$home/src/test/groups"
}

# The sources of the test classes that the group $1 runs.
tests_of() {
  local pattern
  case $1 in
    holes) pattern="class (OneTestMethod|$(sed -n 's/^Noticed by: \(.*\)#.*/\1/p' src/test/holes/* | paste -sd'|')) " ;;
    samples) pattern='class FrameworkSamples ' ;;
    on-etcd) pattern='^ *@AlsoOnEtcd$' ;;
    *) pattern="^ *@Group\\.${1//-/}\$" ;;
  esac
  LC_ALL=C grep -rliE "$pattern" src/test/java || true
}
