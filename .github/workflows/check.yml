# Every group of src/test/groups as a job of its own, and the default tier on arm64. See docs/internals/testing.md.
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
      - id: list
        run: |
          groups=$(awk '/^[a-z]/ { print $1 }' src/test/groups | jq --raw-input --null-input --compact-output '[inputs]')
          echo "groups=$groups" >>"$GITHUB_OUTPUT"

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
    # The tools come from Debian's packages, and some tests mount volumes and make namespaces. buildah cannot keep its
    # layers in the container's own overlay, so they are in the workspace.
    container:
      image: debian:12
      options: --init --privileged
    steps:
      - name: Install the JDK and the system's programs
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends openjdk-17-jdk-headless binutils bzip2 ca-certificates curl \
            e2fsprogs git iproute2 jq man-db procps python3 unzip wget xz-utils
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          # The version and the tests of upgrades need the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: '1.26'
          cache-dependency-path: src/test/go/go.sum
      - uses: actions/setup-node@v5
        with:
          node-version: 22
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
        run: bin/check --long "$GROUP"
        env:
          GROUP: ${{ matrix.group }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.group }}-${{ matrix.runner }}
          path: target/test-reports
