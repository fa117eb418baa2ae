# shellcheck shell=bash disable=SC2154 # bin/check sources this file after common.sh
# Remembers which groups have passed on the present sources, so that an interrupted `bin/check --all` can go on.

# It has a file for each group, with the state of the sources, the date and the seconds of its last green run.
readonly records=.cache/green

# A hash of the working copy. It leaves out new files beside the README, which are mostly a run's own output.
state_of_sources() {
  {
    git rev-parse 'HEAD^{tree}'
    git diff --binary HEAD
    git ls-files --others --exclude-standard src bin deploy docs | git hash-object --stdin-paths
  } | git hash-object --stdin
}

is_green() {
  has_git && grep -qs "^$(state_of_sources) " "$records/$1"
}

# The group $1 has passed whole on the sources $2, with the report $3.
record_green() {
  if [ "$(state_of_sources)" = "$2" ]; then
    mkdir -p $records
    echo "$2 $(date -u +%F) $(<"$3/seconds")" >"$records/$1"
  else
    say "$1 is not recorded as green, because its sources changed while it ran"
  fi
}

# After a failure of the group $1, an earlier pass proves nothing.
record_failure() {
  rm -f "$records/$1"
}

# Succeeds if all groups are green.
show_status() {
  local group date seconds green=0 all=(check "${groups[@]}")
  has_git || die '--status needs a git checkout'
  for group in "${all[@]}"; do
    if [ ! -f "$records/$group" ]; then
      printf '%-14s to run  no green run is recorded\n' "$group"
      continue
    fi
    read -r _ date seconds <"$records/$group"
    if is_green "$group"; then
      printf '%-14s green   %s, %d s\n' "$group" "$date" "$seconds"
      green=$((green + 1))
    else
      printf '%-14s to run  last green on %s, with other sources\n' "$group" "$date"
    fi
  done
  printf '\n%d of %d groups are green for these sources\n' $green ${#all[@]}
  [ $green -eq ${#all[@]} ]
}
