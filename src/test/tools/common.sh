# shellcheck shell=bash disable=SC2034 # the variables are for the scripts that source this file
# What bin/check, .ci/run and the scripts of this directory share.
unset CDPATH # with it, cd prints where it went

home=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
tools=$home/.cache/tools

say() { printf 'check: %s\n' "$*" >&2; }

die() { say "$@"; exit 2; }

# Whether all these programs are on the path.
has() { type -P "$@" >/dev/null; }

# Sets `groups` to the long groups of src/test/groups, in its order, and `tier_of`, `seconds_of` and `needs_of` by name.
read_groups() {
  local name tier seconds needs
  declare -gA tier_of seconds_of needs_of
  groups=()
  while read -r name tier seconds needs _; do
    [[ $name == [a-z]* ]] || continue
    [ "$needs" != - ] || needs=
    tier_of[$name]=$tier seconds_of[$name]=$seconds needs_of[$name]=${needs//,/ }
    [ "$name" = check ] || groups+=("$name")
  done <"$home/src/test/groups"
}
