# shellcheck shell=bash disable=SC2154 # bin/check sources this file after common.sh
# Builds what the tests run on, unless an earlier run has. Arguments go to Maven.

# What a build depends on besides its files.
build_settings() {
  echo "$(deploy/version 2>/dev/null) $(jdk) ${MAVEN_ARGS:-} $*"
}

# Another build, such as plain Maven's with other libraries, may have replaced or deleted what ours has made.
list_outputs() {
  cksum target/{akkad,akkad-{ctl,sim,bench},mutants}.jar target/version 2>&1 || true
  printf '%s\n' target/{lib,s3,tracing,classes,test-classes}/*
}

# Maven would keep the copy of a resource that is gone, and tests could pass on it.
remove_deleted_resources() {
  local file
  [ ! -f target/resources ] || while IFS= read -r file; do
    [ ! -e "$file" ] || continue
    case $file in
      src/main/*) rm -f "target/classes/${file#*/resources/}" target/akkad.jar ;;
      *) rm -f "target/test-classes/${file#*/resources/}" ;;
    esac
  done <target/resources
  find src -type f \( -path 'src/main/resources/*' -o -path 'src/test/resources/*' \) >target/resources
}

# The build goes by dates, and would miss a source that was put back with its old one.
touch_changed_sources() {
  local file
  mkdir -p target
  find "${program_sources[@]}" src/test/{java,resources} -type f -exec cksum {} + | LC_ALL=C sort >target/sources.part
  [ ! -f target/sources ] || LC_ALL=C comm -13 target/sources{,.part} | while read -r _ _ file; do touch "$file"; done
  mv target/sources{.part,}
}

# The jars, the tests and the class-data archives.
build_tests() {
  local settings
  settings=$(build_settings "$@")
  touch_changed_sources
  if ! list_outputs | cmp -s - target/outputs ||
    ! is_current target/tests.stamp "$settings" "${program_sources[@]}" src/test/{java,resources}; then
    say 'building akkad and its tests'
    remove_deleted_resources
    # Maven would not notice that their manifests name other libraries.
    [ ! -f target/outputs ] || list_outputs | cmp -s - target/outputs || rm -f target/akkad{,-ctl}.jar
    stamped target/tests.stamp "$settings" run_build -Dakkad.packages.skip "$@" package || return
  fi
  bin/akkad --make-archive || say 'going on without a class-data archive'
}

build_packages() {
  local settings
  settings=$(build_settings "$@")
  if [ ! -d target/dist ] || [ target/akkad.jar -nt target/dist ] ||
    ! is_current target/packages.stamp "$settings" "${program_sources[@]}" "${package_sources[@]}"; then
    say 'building the packages'
    stamped target/packages.stamp "$settings" run_build "$@" pre-integration-test
  fi
}

run_build() (
  # shellcheck disable=SC2034 # for checkout.sh
  local jar=$home/target/akkad.jar
  # shellcheck source=/dev/null # checked on its own
  source bin/checkout.sh
  ./mvnw -q -DskipTests "$@" && mark_jar_current && list_outputs >target/outputs
)
