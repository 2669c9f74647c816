# Every recipe runs on the Node that node_modules brings; of the machine's own (26 or later) only npm makes use.
SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
.DELETE_ON_ERROR:
.DEFAULT_GOAL := help

MACHINE_PATH := $(PATH)
export PATH := $(CURDIR)/node_modules/.bin:$(PATH)

INSTALLED := node_modules/.package-lock.json
CHECKS := types lint format direction deadcode generated compatible
tests-naming = $(shell grep -rlwE '$(1)' test --include='*.test.ts')
TIMED_TESTS = $(sort test/integration/tenants $(call tests-naming,expectWithin))
DEMO_FLAGS = $(if $(PINNED),,--conda)
BENCHMARKS := $(shell sed -n 's/^\(bench-[a-z-]*\):.*/\1/p' $(firstword $(MAKEFILE_LIST)))

.PHONY: help install demo demo-fleet test test-all test-rest test-long test-kind test-node test-charts test-peers audit check $(CHECKS:%=check-%) build controlplane kubernetes kubectl registry sops debian tools image chart release generate pictures links bench $(BENCHMARKS) leader-kills watch-cuts clean

help:
	@sed -n -e 's/^#: \(.*\)/\1:/p' -e 's/^\([a-z-]*\):.*## /  make \1~/p' $(firstword $(MAKEFILE_LIST)) | tr '~' '\t' | expand -t 28 | \
	  awk -v names='$(BENCHMARKS:bench-%=%)' '{ print } $$2 == "bench" { fflush(); fold = "fold -s -w 90 | sed \"s/^/                            /\""; print names | fold; close(fold) }'

#: Start here
demo: install build ## waves, a rollback and a promotion on a real Kubernetes, live (KEEP=1 leaves it running, PINNED=1 takes nothing from conda-forge)
	@node test/demo/demo.ts $(DEMO_FLAGS)

demo-fleet: install build ## a version rolled out to 40 Releases in waves, and a bad one that is stopped
	@node test/demo/fleet.ts $(DEMO_FLAGS)

test test-all test-rest test-long: export CONVOY_TEST_LAG = $(LAG)
test test-all test-rest test-charts: export CONVOY_TEST_CONDA = $(if $(PINNED),,1)
# Programs are built before the tests start, whose time limits a build would exceed.
test: install ## the unit tests, and a tour on a real Kubernetes (TESTS=path runs any file or folder instead)
	@targets="$$(node test/run/targets.ts $(TESTS))"; $(MAKE) --no-print-directory $$targets
	@CONVOY_TEST_PART=$(if $(TESTS),,first) node test/run/main.ts $(TESTS)

image: ## dist/convoy-image.tar, for installing Convoy on a cluster (ARCH='amd64 arm64')
	@PATH='$(MACHINE_PATH)' tools/image/make.sh $(ARCH)

#: More tests
test-all: install build controlplane ## the whole suite, which needs Go, apt and Chromium (LAG=watches,answers,tests provokes races, PINNED=1 takes nothing from conda-forge)
	@node test/run/main.ts $(TESTS)

test-rest: install build controlplane ## what make test-all adds to make test
	@CONVOY_TEST_PART=rest node test/run/main.ts

test-long: install build controlplane sops ## slow tests, and the long forms of those that draw their cases or repeat faults (RESUME=1 continues the last run, REPEAT=10 draws more)
	@CONVOY_TEST_LONG=1 CONVOY_TEST_RESUME=$(RESUME) CONVOY_TEST_REPEAT=$(or $(REPEAT),1) node test/run/main.ts $(TESTS)

test-kind: ## the tour with real pods, on a kind cluster that it creates and deletes; needs docker, kind and kubectl
	@PATH='$(MACHINE_PATH)' test/kind/run.sh

test-node: install build kubernetes registry tools sops ## Convoy on a real kubelet, in a virtual machine (RECORD=1 records the statuses of its pods again)
	@node test/node/disk.ts
	@CONVOY_TEST_NODE=1 node test/run/main.ts $(or $(TESTS),test/node)

test-charts: install build kubernetes tools ## each chart in CHARTS=FOLDER beside helm: render, install, the same again, deletion
	@test -d '$(CHARTS)' || { echo 'name a folder with charts: make test-charts CHARTS=FOLDER'; exit 2; }
	@CONVOY_TEST_CHARTS='$(abspath $(CHARTS))' node test/run/main.ts test/charts

test-peers: install build kubernetes tools ## handovers from the real Flux and Argo CD, and restores by the real Velero, with the programs in PEERS=FOLDER
	@test -d '$(PEERS)' || { echo 'name a folder with the programs: make test-peers PEERS=FOLDER (docs/development/testing.md)'; exit 2; }
	@CONVOY_TEST_PEERS=1 CONVOY_TEST_LONG=1 PEERS='$(abspath $(PEERS))' node test/run/main.ts $(or $(TESTS),test/peers)

check: install ## types, lint, format, dependency direction, dead code, generated files
	@$(MAKE) --no-print-directory --keep-going --jobs=2 --output-sync $(CHECKS:%=check-%)

audit: install ## known vulnerabilities of the npm packages that are shipped, which needs the internet
	@node tools/release/audit.ts

# What each runs stands in package.json. Its two lines are what .ci/run counts.
$(CHECKS:%=check-%): check-%: install
	@echo 'check: $*'
	@npm run --silent check:$*
	@echo 'check passed: $*'

#: Build
build: install ## dist/kubectl-convoy, and dist/image: the programs that run in a cluster
	@node tools/plugin/build.ts
	@node tools/image/build.ts

# apt mostly waits, so it runs beside Go. The builds take turns, because they share compiled packages.
controlplane: install ## the Kubernetes and all other programs that tests run on (built once, then cached)
	@$(MAKE) --no-print-directory debian & apt=$$!; trap wait EXIT; \
	  $(MAKE) --no-print-directory kubernetes registry tools; wait $$apt

kubernetes: install ## only the Kubernetes, which is all that benchmarks need (built once, then cached)
	@node test/controlplane/conda.ts

kubectl: install
	@node test/controlplane/conda.ts kubectl

registry: install
	@node tools/programs/go.ts registry

# Only the packed image has it.
sops: install
	@node tools/programs/go.ts sops

debian: install
	@node tools/programs/debian.ts

tools: install ## the helm and kustomize that Convoy renders with, in a folder for your PATH (built once, then cached)
	@node tools/programs/go.ts render

chart: install ## dist/chart/convoy: the Helm chart, with the same objects as `kubectl convoy install`
	@node tools/chart/chart.ts

# The address from which users will download the release. It is in the manifest for krew.
RELEASE_URL ?= https://example.com/convoy/releases
# The repository to which the image will be pushed, without a tag. The executables and the chart use it by default.
RELEASE_IMAGE ?=

release: install build ## dist/release: executables, archives, image, krew manifest, checksums and notes (RELEASE_URL=… for krew, RELEASE_IMAGE=HOST/REPOSITORY)
	@signer="$$(node tools/programs/go.ts signer | tail -1)"; \
	  node tools/release/main.ts "$$signer" '$(RELEASE_URL)' '$(RELEASE_IMAGE)'

clean: ## remove what was built and installed here
	@rm -rf dist node_modules

#: Docs and generated files
generate: install ## CRDs, API reference, dashboard and alerts
	@node tools/generate/generate.ts

# With RECORD=1, the data comes from a real control plane. Otherwise it is what was recorded there before.
pictures: build $(if $(RECORD),kubernetes) ## the pictures in README and docs (RECORD=1 records their data again, about 5 minutes)
	@if [ -n '$(RECORD)' ]; then node test/pictures/record.ts; fi
	@node test/pictures/main.ts

links: install ## check the links of the docs to other sites, which needs the internet
	@node test/run/externalLinks.ts

#: Benchmarks
bench: ## say what each benchmark measures. Run one as `make bench-NAME`, with one of these names:
	@sed -n 's/^\(bench-[a-z-]*\):.*#- /  make \1~/p' $(firstword $(MAKEFILE_LIST)) | tr '~' '\t' | expand -t 28

bench-apply: build kubernetes #- 500 ConfigMaps against a bare loop of applies
	@node test/bench/apply.ts

bench-chart: build kubernetes tools #- charts of 500 and 5,000 objects beside helm: an install, a change of one object, and an offline plan
	@node test/bench/chart.ts

bench-local: build kubernetes tools #- apply --local beside helm upgrade --install --wait: the chart of helm create, also beside 2,000 Releases, and 500 objects
	@node test/bench/applyLocal.ts

bench-distant: build kubernetes tools #- apply beside helm over a round trip of 40 ms, with --local and with a controller
	@node test/bench/distant.ts

bench-repository: build kubernetes #- the CPU time of 30 Releases in a repository of 30 MB, against that of one
	@node test/bench/repository.ts

bench-growth: build kubernetes tools #- each command, the webhook and the controller on inputs of many shapes, and on ten times as much (BENCH_ONLY=secrets,set)
	@node test/bench/growth.ts

bench-policy: build kubernetes #- 1,000 Releases with signals under one policy: requests and queries at rest, and the first start when its window opens
	@node test/bench/policy.ts

bench-prune: build kubernetes #- 200 Releases on one repository: the requests of a commit, and the time of a prune
	@node test/bench/prune.ts

bench-many: build kubernetes tools #- 100 Releases of a small chart beside helm: an install and an upgrade
	@node test/bench/many.ts

bench-peers: build kubernetes tools #- charts, a push and gated steps beside Flux and Argo CD, with the programs in PEERS=FOLDER
	@PEERS='$(abspath $(PEERS))' node test/bench/peers/main.ts

bench-verify: install registry #- what a signature adds to a fetch, and at rest
	@node test/bench/verify.ts

bench-shards: build kubernetes tools #- 1,000 Releases of a small chart on one shard and on three, and a shard that is killed
	@node test/bench/shards.ts

bench-memory: build kubernetes tools #- large charts that are rendered at once: the memory of all processes (BENCH_CHARTS: archives)
	@node test/bench/renderMemory.ts

bench-waves: build kubernetes #- 20 gated waves against one, and the time from a wave being ready to the next
	@node test/bench/waves.ts

bench-cluster-waves: build kubernetes #- 200 Releases that wait for one: how long from its being healthy until each is being applied
	@node test/bench/clusterWaves.ts

bench-cli: build kubernetes #- waves status and release get against kubectl get, each as a whole process
	@node test/bench/cli.ts

bench-steady: build kubernetes #- 1,000 Releases of 10 objects while nothing happens, and a restart
	@node test/bench/steady.ts

bench-drift: build kubernetes #- 2,000 objects that somebody edits and deletes: how long until each is put right
	@node test/bench/drift.ts

bench-large: build kubernetes #- 5,000 objects applied, pruned to 10 and deleted: the controller's memory and its answers
	@node test/bench/large.ts

bench-index: build kubernetes tools #- a chart from an index of 50 MB: the time until it is applied, and the memory of all processes
	@node test/bench/chartIndex.ts

bench-fleet: build kubernetes #- a version rolled out to 10,000 members: what a tick costs in which nothing changes, memory and writes (BENCH_KIND=Instance: custom resources)
	@node test/bench/fleet.ts

bench-set: build kubernetes #- sets of 1,000 and 10,000 Releases: time and memory of an expansion with the controller's flags of Node, and requests at rest
	@node --max-semi-space-size=8 --heap-growing-percent=25 test/bench/set.ts

bench-dashboard: build kubernetes #- the dashboard with 500 Releases and with 10,000 members: times, memory, and CPU at rest
	@node test/bench/dashboard.ts

bench-shared: build kubernetes #- the shared dashboard with 500 Releases and 50 people: watches, the time of a change, and memory
	@node test/bench/sharedDashboard.ts

bench-limits: install build controlplane sops #- the tests that have limits of time, one at a time, with these limits checked
	@CONVOY_TEST_LONG=1 CONVOY_TEST_TIMES=1 node test/run/main.ts $(or $(TESTS),$(TIMED_TESTS))

#: Faults
leader-kills: build kubernetes ## the leading one of two controllers killed or frozen 50 times: how soon the other one acts, and that one acts at a time
	@node test/faults/killedLeaders.ts

watch-cuts: build kubernetes ## connections to the API server cut, frozen and refused 100 times, and it restarted: how long each held things up
	@node test/faults/cutWatches.ts

install: $(INSTALLED)
	@:

# npm replaces node_modules, so it cannot run on the Node in there.
$(INSTALLED): package-lock.json
	@echo 'installing the packages of package-lock.json …'
	@PATH='$(MACHINE_PATH)' npm ci --loglevel=error --no-progress
	@touch $@
