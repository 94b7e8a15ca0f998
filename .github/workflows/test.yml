name: test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  tests:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last version is the default.
          java-version: |
            25
            17
          cache: maven
      # .ci/run installs Debian packages only as root. It gets its other programs with micromamba.
      - run: sudo apt-get update && sudo apt-get install -y prometheus pgbouncer
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: SECOND_JDK=$JAVA_HOME_25_X64 BROWSER=$(command -v google-chrome) .ci/run

  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: testing/system-tests/compose-test

  packages:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # No cache, because a release publishes these files.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - run: sudo apt-get update && sudo apt-get install -y debian-archive-keyring debootstrap lintian systemd-container
      - run: sudo --preserve-env=JAVA_HOME testing/system-tests/release-test --long
      - run: sudo --preserve-env=JAVA_HOME testing/system-tests/package-test
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: target/release
          if-no-files-found: error
