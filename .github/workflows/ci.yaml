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
      image: golang:1.27-bookworm
      options: --privileged
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          # The oldest one that the plugin supports.
          node-version: 26
      - uses: actions/cache@v4
        with:
          path: ~/.cache/convoy
          key: programs-${{ hashFiles('test/**/go.sum', 'tools/**/go.sum', 'test/controlplane/binaries.ts') }}
      # Kubernetes for the tests, and Gitea and the oldest Kubernetes for the long ones, come from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-version: 2.9.0-0
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - name: Install the programs that tests call
        run: apt-get update && apt-get install --yes --no-install-recommends gnupg gpgv iproute2 jq unzip
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Get the manifests of other projects
        if: vars.TEST_DATA_REPOSITORY != ''
        env:
          REPOSITORY: ${{ vars.TEST_DATA_REPOSITORY }}
        run: git clone --depth=1 "$REPOSITORY" ../shared/data
      - run: test -d ../shared/data || echo '::notice::The tests on manifests of other projects are skipped (docs/development/testing.md).'
      - run: .ci/run
      - run: make test-long
        if: github.event_name == 'schedule'
      - run: make bench-limits
        if: github.event_name == 'schedule'

  kind:
    runs-on: ubuntu-latest
    # Most of the time goes into the image, whose programs are built from source.
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - uses: helm/kind-action@v1
        with:
          install_only: true
      - run: make test-kind
