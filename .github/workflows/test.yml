name: Test

on:
  pull_request:
  # pages.yml calls this for every push to main.
  workflow_call:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        node: [26, latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci --engine-strict
      - run: npm test

  # `npm test` tries only a few random cases, and skips the slow tests and the search for unused code.
  properties:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci --engine-strict
      - run: npx knip --no-progress
      - run: npx vitest run
        env:
          TEST_SAMPLE: 0.1

  # Installs the package as the manual says. The newest npm can be ahead of the one that comes with Node.
  package:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { node: 26, npm: 11 }
          - { node: latest, npm: latest }
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm install --global npm@${{ matrix.npm }}
      - run: npm ci --engine-strict
      - run: npx vitest run --mode full test/package
