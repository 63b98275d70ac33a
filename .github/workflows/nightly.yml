name: Full suite

on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    runs-on: ubuntu-latest
    # The most that a hosted runner allows. Each test has its own timeout.
    timeout-minutes: 360
    # .ci/run installs Debian's browsers, Serf, Redis and Alertmanager, and needs to be root for that.
    container:
      image: node:26-bookworm
      options: --init --ipc=host
    steps:
      - uses: actions/checkout@v7
      # The checkout belongs to another user than the container's root, and the package tests clone it.
      - run: git config --global --add safe.directory '*'
      - run: .ci/run
        env:
          TEST_SAMPLE: 1
