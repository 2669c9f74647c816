name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'

permissions:
  contents: read

jobs:
  ci:
    runs-on: ubuntu-latest
    # The first run builds Kubernetes, helm and kustomize, and the nightly one has the long tests.
    timeout-minutes: 300
    # The tests get their servers and Chromium from Debian's packages, and run the image in kernel namespaces.
    container:
      image: golang:1.26-bookworm
      options: --privileged
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          # The oldest one that the plugin supports.
          node-version: 20
      - uses: actions/cache@v4
        with:
          path: ~/.cache/convoy
          key: programs-${{ hashFiles('test/**/go.sum', 'tools/**/go.sum', 'test/controlplane/binaries.ts') }}
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Get the manifests of other projects
        if: vars.TEST_DATA_REPOSITORY != ''
        env:
          REPOSITORY: ${{ vars.TEST_DATA_REPOSITORY }}
        run: git clone --depth=1 "$REPOSITORY" ../shared/data
      - run: .ci/run
      - run: make test-long
        if: github.event_name == 'schedule'
      - run: make bench-limits
        if: github.event_name == 'schedule'
      - name: Fail if the tests on real manifests were skipped
        if: github.event_name == 'schedule'
        run: test -d ../shared/data/manifests
