# shellcheck shell=bash disable=SC2034 # the variables are for the scripts that source this file
# What bin/check and the scripts of this directory share.
unset CDPATH # with it, cd prints where it went

home=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
tools=$home/.cache/tools
readonly long_tiers=(faults packaging judges)

say() { printf 'check: %s\n' "$*" >&2; }

die() { say "$@"; exit 2; }

# Whether all these programs are on the path.
has() { type -P "$@" >/dev/null; }

# "N passed, N failed, N skipped" over the test reports in the directories $*.
count_tests() {
  local reports=()
  mapfile -t reports < <(find "$@" -name 'TEST-*.xml' 2>/dev/null)
  [ ${#reports[@]} -gt 0 ] || { echo "0 passed, 0 failed, 0 skipped"; return; }
  awk '
    function number(name) { return match($0, " " name "=\"[0-9]+\"") ? substr($0, RSTART + length(name) + 3) + 0 : 0 }
    FNR == 1 { open = 1 }
    open && /<testsuite / { inside = 1 }
    inside { tests += number("tests"); failed += number("failures") + number("errors"); skipped += number("skipped") }
    inside && />/ { inside = 0; open = 0 }
    END { printf "%d passed, %d failed, %d skipped\n", tests - failed - skipped, failed, skipped }
  ' "${reports[@]}"
}
