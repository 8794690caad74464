name: CI

on:
  push: { branches: [main] }
  pull_request:
  # release.yml runs all of this before it builds.
  workflow_call:

permissions: { contents: read }

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  readme:
    name: The README's commands (${{ matrix.os }})
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    # Tocsin is not tested on macOS yet, so a failure there must not block a release.
    continue-on-error: ${{ matrix.os == 'macos-latest' }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - run: node test/system/first-alert-check.mjs
      - run: npm test

  all:
    name: All tests
    runs-on: ubuntu-latest
    timeout-minutes: 120
    # The tests install Debian's packages, mount disks, and create network namespaces.
    container:
      image: node:26-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v7
        # Some tests run the earlier releases.
        with: { fetch-depth: 0 }
      - run: git config --system --add safe.directory '*'
      - uses: mamba-org/setup-micromamba@v2
        with: { init-shell: none }
      - run: .ci/run

  demo:
    name: The demo in Docker Compose
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - run: docker compose up --detach --build
      - run: node test/system/compose-check.ts
      - if: failure()
        run: docker compose logs
