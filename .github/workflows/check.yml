# The groups of src/test/groups, each as a job of its own, and the default tier on arm64. See docs/internals/testing.md.
name: check

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

defaults:
  run:
    shell: bash

jobs:
  plan:
    runs-on: ubuntu-24.04
    outputs:
      groups: ${{ steps.list.outputs.groups }}
    steps:
      - uses: actions/checkout@v5
      # The tests' kubelets need cgroup v1, and these runners have v2.
      - id: list
        run: |
          # shellcheck disable=SC1091,SC2154 # read_groups sets the arrays
          source src/test/tools/common.sh
          read_groups
          list='"check"'
          for group in "${groups[@]}"; do
            [[ " ${needs_of[$group]} " == *' kubelets '* ]] || list+=", \"$group\""
          done
          echo "groups=[$list]" >>"$GITHUB_OUTPUT"

  test:
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        group: ${{ fromJSON(needs.plan.outputs.groups) }}
        runner: [ubuntu-24.04]
        include:
          - group: check
            runner: ubuntu-24.04-arm
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    # The tools come from Debian's packages, and some tests mount volumes and make namespaces.
    container:
      image: debian:12
      options: --init --privileged --cgroupns host
    steps:
      - name: Install the system's programs
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends binutils bzip2 ca-certificates curl \
            e2fsprogs git iproute2 jq man-db procps python3 unzip wget xz-utils
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          # The version and the tests of upgrades need the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-go@v6
        with:
          go-version: '1.27'
          cache-dependency-path: src/test/go/go.sum
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - uses: actions/cache@v4
        with:
          path: /root/.m2/repository
          key: maven-${{ matrix.runner }}-${{ hashFiles('pom.xml') }}
      - if: matrix.group == 'check'
        run: bin/check
      - if: matrix.group != 'check'
        # A test of `heap` limits the memory of a cgroup below its own, which cgroup v2 allows only from the root.
        run: |
          [ "$GROUP" != heap ] || echo $$ >/sys/fs/cgroup/cgroup.procs
          bin/check --long "$GROUP"
        env:
          GROUP: ${{ matrix.group }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.group }}-${{ matrix.runner }}
          path: target/test-reports
