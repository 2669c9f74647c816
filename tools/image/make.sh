#!/usr/bin/env bash
# `make image`: builds the archive here if this is a Debian with Go and npm, and otherwise in a container that is one.
# It is a shell script, so that it can say what is missing before anything is installed. Its arguments are architectures.
set -euo pipefail
archive=dist/convoy-image.tar

if grep -qsx 'ID=debian' /etc/os-release && command -v go >/dev/null && command -v npm >/dev/null; then
  make --no-print-directory install
  exec node_modules/.bin/node tools/image/archive.ts "$@"
fi

for engine in docker podman; do
  "$engine" info >/dev/null 2>&1 || continue
  echo "building in a container of $engine, since the image is made from the packages of Debian …"
  "$engine" build --target source --tag convoy-build ${GO_IMAGE:+--build-arg "GO_IMAGE=$GO_IMAGE"} ${NODE_IMAGE:+--build-arg "NODE_IMAGE=$NODE_IMAGE"} .
  mkdir -p dist
  trap 'rm -f "$archive.part"' EXIT
  # Through stdout, since the engine may run in a virtual machine that cannot mount this folder.
  "$engine" run --rm convoy-build sh -c "node_modules/.bin/node tools/image/archive.ts \"\$@\" >&2 && cat $archive" sh "$@" >"$archive.part"
  mv "$archive.part" "$archive"
  exit
done

cat >&2 <<'TEXT'
error: the image cannot be built on this machine
  why: it is made from the packages of Debian, and neither docker nor podman answers
  try: install or start docker or podman, and repeat the command
       or run it on Debian 12 or 13, with Go and npm
TEXT
exit 1
