# Runs every stage of CI each week, and the quick tests with each new Go. The schedule needs a file of its own.
# GitHub disables a workflow with a schedule after 60 days without activity, and its other triggers then stop too.
name: Weekly

on:
  schedule:
    - cron: "17 5 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  all:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    # The stages install Debian's packages, and make network namespaces.
    container:
      image: golang:1.27-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          fetch-depth: 0 # The upgrade test builds the last release.
      - uses: actions/setup-node@v6
        with:
          node-version: "26"
      - run: git config --global --add safe.directory "$PWD"
      - run: GOTOOLCHAIN=auto bash .ci/run all
