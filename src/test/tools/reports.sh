# shellcheck shell=bash
# Reads test reports. Each function takes directories of target/test-reports: one for each group that ran.

# "N passed, N failed, N skipped"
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

# "seconds class", the slowest first.
list_classes() {
  find "$@" -name '*.txt' -exec sed -nE 's/.*Time elapsed: ([0-9.]+) s.* -- in dev\.akkad\.(.*)/\1 \2/p' {} + | sort -rn
}

show_slowest_classes() {
  echo 'Slowest classes:'
  list_classes "$@" | awk 'NR <= 10 { printf "%6.0f s  %s\n", $1, $2 }'
}

show_groups() {
  local directory seconds note
  for directory in "$@"; do
    seconds=$(cat "$directory/seconds" 2>/dev/null) && seconds+=' s' || seconds='cut off'
    note=
    [ ! -s "$directory/not-run" ] || note=', not run whole'
    printf '%8s  %-14s(%s)%s\n' "$seconds" "${directory##*/}" "$(count_tests "$directory")" "$note"
  done
}

# What this machine could not run, by reason. Each line of a file not-run has a subject, a tab and the reason.
show_not_run() {
  local reason subjects
  find "$@" -name not-run -exec cat {} + | sort -u |
    awk -F '\t' '{ subjects[$2] = subjects[$2] " " $1 } END { for (reason in subjects) print reason "\t" subjects[reason] }' |
    while IFS=$'\t' read -r reason subjects; do
      printf '\nNot run: %s\n' "$reason"
      fold -s -w 116 <<<"${subjects# }" | sed 's/^/  /'
    done
}

# What went wrong, short enough that a tail of the output has it: members' logs first, because causes matter more.
show_failures() {
  local failed=() report directory
  mapfile -t failed < <(grep -rlE --include='*.txt' --exclude='*-output.txt' '<<< (FAILURE|ERROR)!' "$@")
  for report in "${failed[@]:0:3}"; do
    [ ! -s "${report%.txt}.members" ] || { echo; head -n 130 "${report%.txt}.members" | cut -c 1-400; }
  done
  for report in "${failed[@]:0:10}"; do
    echo
    show_causes "$report"
  done
  [ ${#failed[@]} -le 10 ] || printf '\n%d more classes failed.\n' $((${#failed[@]} - 10))
  for directory in "$@"; do
    [ ! -s "$directory/problems" ] || { printf '\nIn %s:\n' "${directory##*/}"; cut -c 1-400 "$directory/problems"; }
  done
}

# The first three failures in Surefire's report $1: the start of each exception's message, and our innermost frames.
show_causes() {
  awk '
    /^Tests run: / { next }
    /<<< (FAILURE|ERROR)!$/ { if (++failures > 3) exit }
    /<<< (FAILURE|ERROR)!$|^Caused by: |^\tSuppressed: / { lines = frames = 0 }
    !failures || /^\t+\.\.\. [0-9]+ more/ || !NF { next }
    /^\t+at / { if (/at dev\.akkad\./ && ++frames <= 6) print; next }
    ++lines <= 30 { print substr($0, 1, 400) }
  ' "$1"
}

# The last line has the counts.
show_summary() {
  echo
  show_groups "$@"
  show_not_run "$@"
  show_failures "$@"
  printf '\n%s\n' "$(count_tests "$@")"
}
