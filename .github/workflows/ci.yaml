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
    # The first run builds Kubernetes, helm and kustomize, and the long tests take hours.
    timeout-minutes: 300
    # The tests get their servers and Chromium from Debian's packages, and run the image in kernel namespaces.
    container:
      image: golang:1.26-bookworm
      options: --privileged
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - uses: actions/cache@v4
        with:
          path: ~/.cache/convoy
          key: programs-${{ hashFiles('test/**/go.sum', 'tools/**/go.sum', 'test/controlplane/binaries.ts') }}
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run
      - run: make test-long
        if: github.event_name == 'schedule'
