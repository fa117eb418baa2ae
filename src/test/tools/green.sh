# shellcheck shell=bash disable=SC2154 # bin/check sources this file after common.sh
# Keeps src/test/green, which has each group's last green run with a hash of the inputs that it ran on.

readonly record=src/test/green

# "mode object path" for each source, as `git add --all` would commit it.
list_sources() (
  scratch=$(mktemp -d)
  trap 'rm -rf "$scratch"' EXIT
  cp -p "$(git rev-parse --git-path index)" "$scratch/index" || exit
  export GIT_INDEX_FILE=$scratch/index
  # Not the new files beside the README: those are a run's own output more often than sources.
  git add --update && git add --all src bin deploy docs && remove_version &&
    git -c core.quotePath=false ls-files --stage -- . ":!$record" | sed 's/ 0\t/ /'
)

# From the index, so that a release, which changes only the version, keeps its green runs.
remove_version() {
  local version file object
  version=$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' pom.xml)
  git ls-files -- '*pom.xml' '*gradle.properties' docs/develop/embedding.md | while IFS= read -r file; do
    object=$(sed -E "s/(^  <version>|akkad\.version[>=])${version//./\\.}/\1/" "$file" | git hash-object -w --stdin)
    git update-index --cacheinfo "100644,$object,$file"
  done
}

# A hash of what the result of the group $1 depends on. The default tier checks every file.
inputs_of() {
  {
    echo "$1 ${tier_of[$1]} ${needs_of[$1]}"
    if [ "$1" = check ]; then
      list_sources
    else
      list_sources | TESTS=$(tests_of "$1") LC_ALL=C awk -f src/test/tools/inputs.awk
    fi
  } | git hash-object --stdin | cut -c 1-16
}

# "inputs date seconds" of the last green run of the group $1, if it had one.
last_green() {
  [ ! -f $record ] || awk -v group="$1" '$1 == group { print $2, $3, $4 }' $record
}

is_green() {
  has_git && [[ $(last_green "$1") == "$(inputs_of "$1") "* ]]
}

# Replaces the line of the group $1 with standard input.
rewrite_record() {
  {
    echo '# The last green run of each group: a hash of its inputs, its date, its seconds and its slowest classes.'
    echo '# Only bin/check writes this file.'
    {
      cat
      [ ! -f $record ] || awk -v group="$1" '$1 != "#" && $1 != group' $record
    } | LC_ALL=C sort
  } >target/green.part
  mv target/green.part $record
}

# The group $1 has passed whole on the inputs $2, with the report $3.
record_green() {
  local slowest
  slowest=$(list_classes "$3" | awk 'NR <= 5 { sub(/.*\./, "", $2); printf " %s", $2 }')
  if [ "$(inputs_of "$1")" = "$2" ]; then
    printf '%-14s %s %s %5d%s\n' "$1" "$2" "$(date -u +%F)" "$(<"$3/seconds")" "$slowest" | rewrite_record "$1"
  else
    say "$1 is not recorded as green, because its sources changed while it ran"
  fi
}

# The group $1 has failed on the inputs $2, so an earlier pass on them proves nothing.
record_failure() {
  [[ $(last_green "$1") != "$2 "* ]] || rewrite_record "$1" </dev/null
}

# Surefire's statistics, by which the slowest classes of the group $1 start first, so that its forks end together.
# Surefire would begin with the classes that it does not know, so all are listed.
run_order_of() {
  find src/test/java -name '*Test.java' -o -name '*IT.java' | awk -v line="$(grep -s "^$1 " $record)" '
    BEGIN { for (i = n = split(line, words, " "); i > 4; i--) weight[words[i]] = n + 1 - i }
    { gsub(/^src\/test\/java\/|\.java$/, ""); gsub(/\//, "."); name = $0; sub(/.*\./, "", name) }
    { printf "1,%d,%s,all\n", weight[name], $0 }'
}

# Succeeds if all groups are green.
show_status() {
  local group date seconds green=0 all=(check "${groups[@]}")
  has_git || die '--status needs a git checkout'
  for group in "${all[@]}"; do
    read -r _ date seconds <<<"$(last_green "$group")"
    if [ -z "$date" ]; then
      printf '%-14s to run  no green run is recorded\n' "$group"
    elif is_green "$group"; then
      printf '%-14s green   %s, %d s\n' "$group" "$date" "$seconds"
      green=$((green + 1))
    else
      printf '%-14s to run  last green on %s, with other sources\n' "$group" "$date"
    fi
  done
  printf '\n%d of %d groups are green for these sources\n' $green ${#all[@]}
  [ $green -eq ${#all[@]} ]
}
