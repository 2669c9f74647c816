#!/usr/bin/env bash
# `make test-kind`: runs the tour with real pods, on a kind cluster of its own.
# It is a shell script, so that it can say what is missing before anything is installed.
set -euo pipefail

missing=()
if ! command -v docker >/dev/null; then
  missing+=('docker is not on your PATH')
elif ! docker info >/dev/null 2>&1; then
  missing+=('docker does not answer')
fi
for program in kind kubectl; do
  command -v "$program" >/dev/null || missing+=("$program is not on your PATH")
done
if ((${#missing[@]} > 0)); then
  echo 'error: the tour cannot run on kind' >&2
  printf '  why: %s\n' "${missing[@]}" >&2
  echo '  try: install and start what is missing, or run the tour with simulated pods: make test' >&2
  exit 1
fi

make --no-print-directory build image

name=convoy-test-$$
folder=$(mktemp -d)
# Your own kubeconfig is neither read nor changed.
export KUBECONFIG=$folder/kubeconfig
trap 'kind delete cluster --name "$name"; rm -rf "$folder"' EXIT
kind create cluster --name "$name" --wait 5m
kind load image-archive dist/convoy-image.tar --name "$name"
dist/kubectl-convoy install
CONVOY_TEST_KUBECONFIG=$KUBECONFIG node_modules/.bin/node test/run/main.ts test/e2e/tour.test.ts
