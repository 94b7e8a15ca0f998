# Searches the code and the workflows for vulnerabilities. GitHub shows the findings in the tab "Security".
name: codeql

on:
  push:
    branches: [main]
  pull_request:
  # New queries can find problems in unchanged code.
  schedule:
    - cron: "23 4 * * 1"

permissions: {}

jobs:
  analyze:
    strategy:
      fail-fast: false
      matrix:
        language: [actions, java-kotlin, javascript-typescript]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      actions: read
      contents: read
      security-events: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: github/codeql-action/init@v4
        with:
          languages: ${{ matrix.language }}
          build-mode: none
      - uses: github/codeql-action/analyze@v4
        with:
          category: /language:${{ matrix.language }}
