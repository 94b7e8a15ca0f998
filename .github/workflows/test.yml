name: test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  # The jobs of this file together run each step of ".ci/run --all" once, except Kubernetes and "new-seeds".
  tests:
    name: ${{ matrix.steps }}
    strategy:
      fail-fast: false
      matrix:
        steps:
          - prose scripts site style
          - quick
          - slow
          - other-faults
          - other-slow
          - guides
          - consul other-consul
          - full-disks
          - simulation
          - mutants
          - large-specs
          - postgres-14 postgres-18
    runs-on: ubuntu-24.04
    timeout-minutes: 75
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      # .ci/run installs Debian packages only as root. It gets its other programs with micromamba.
      - if: matrix.steps == 'other-slow'
        run: sudo apt-get update && sudo apt-get install -y prometheus pgbouncer nginx wrk
      - if: contains(matrix.steps, 'consul')
        run: sudo apt-get update && sudo apt-get install -y haproxy patroni postgresql python3-consul
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      # Without root, full disks and network cuts would be skipped.
      - if: matrix.steps == 'full-disks' || contains(matrix.steps, 'faults')
        run: sudo --preserve-env=JAVA_HOME env "PATH=$PATH" .ci/run ${{ matrix.steps }}
      - if: matrix.steps != 'full-disks' && !contains(matrix.steps, 'faults')
        run: BROWSER=$(command -v google-chrome) .ci/run ${{ matrix.steps }}

  # The step "containers" needs private engines. This job uses the runner's Docker instead.
  compose:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: sudo testing/system-tests/compose-test

  clients:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: .ci/run clients
      - uses: actions/upload-artifact@v4
        with:
          name: clients
          path: target/clients
          if-no-files-found: error

  packages:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # No cache, because a release publishes these files.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: sudo apt-get update && sudo apt-get install -y debian-archive-keyring debootstrap lintian systemd-container
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: sudo --preserve-env=JAVA_HOME env "PATH=$PATH" .ci/run release tutorials
      - run: sudo --preserve-env=JAVA_HOME testing/system-tests/package-test
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: target/release
          if-no-files-found: error
