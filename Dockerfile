# docker build -t convoy:0.3.0 .
# What the image contains is defined in tools/image/content.ts. This file only runs that in a Debian.

# A Debian 12 or 13 with Go, git and make.
ARG GO_IMAGE=docker.io/library/golang:1.27-bookworm
# It has Node 26 or later with npm in /usr/local. They only install the packages, which bring the Node of the image.
ARG NODE_IMAGE=docker.io/library/node:26-bookworm-slim

# Both run on the machine that builds. Nothing for the target is executed, so another architecture needs no emulator.
FROM --platform=$BUILDPLATFORM ${NODE_IMAGE} AS node

FROM --platform=$BUILDPLATFORM ${GO_IMAGE} AS source
COPY --from=node /usr/local/bin /usr/local/bin
COPY --from=node /usr/local/lib/node_modules /usr/local/lib/node_modules
# The Node of the image needs this library, and a small base lacks it.
RUN dpkg --status libatomic1 >/dev/null 2>&1 || { apt-get update && apt-get install --yes libatomic1; }
WORKDIR /source
COPY . .
RUN make install

FROM source AS content
ARG TARGETARCH
RUN node_modules/.bin/node tools/image/content.ts /image ${TARGETARCH}

FROM scratch
COPY --from=content /image/system /
COPY --from=content /image/runtime /
COPY --from=content /image/convoy /
# A test compares these three lines with CONTAINER_CONFIG.
ENV PATH=/usr/bin HOME=/tmp MALLOC_ARENA_MAX=2 MALLOC_MMAP_THRESHOLD_=32768 SSL_CERT_FILE=/etc/ssl/certs/ca-certificates.crt
WORKDIR /convoy
USER 65532:65532
