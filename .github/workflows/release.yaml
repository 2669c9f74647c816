name: Release

on:
  push:
    tags: ['v[0-9]*']

permissions: {}

jobs:
  # This job runs the code of npm and Go packages, so it can write nothing.
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
      contents: read
    # The image is made of the packages of this Debian.
    container:
      image: golang:1.27-bookworm
    defaults:
      run:
        shell: bash
    outputs:
      repository: ${{ steps.names.outputs.repository }}
      version: ${{ steps.names.outputs.version }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Check the tag, and name the image
        id: names
        run: |
          version="$(node --print 'require("./package.json").version')"
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but package.json has the version $version."
            exit 1
          fi
          # Names of images are in lower case.
          echo "repository=ghcr.io/${GITHUB_REPOSITORY,,}" >> "$GITHUB_OUTPUT"
          echo "version=$version" >> "$GITHUB_OUTPUT"
      - name: Build the release
        env:
          REPOSITORY: ${{ steps.names.outputs.repository }}
        run: |
          make release RELEASE_IMAGE="$REPOSITORY" \
            RELEASE_URL="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/releases/download/$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: dist/release
          if-no-files-found: error
          retention-days: 7

  # The runner has skopeo, helm and gh.
  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
    env:
      REPOSITORY: ${{ needs.build.outputs.repository }}
      VERSION: ${{ needs.build.outputs.version }}
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: release
      - run: sha256sum --check --strict checksums.txt
      - name: Log in to the registry
        env:
          TOKEN: ${{ github.token }}
        run: |
          skopeo login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$TOKEN"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$TOKEN"
      - name: Push the image
        run: skopeo copy --all --preserve-digests "oci-archive:convoy-image_${VERSION}_linux.tar" "docker://$REPOSITORY:$VERSION"
      - name: Push the chart
        run: helm push "convoy-$VERSION.tgz" "oci://$REPOSITORY/charts"
      # Last, so that nobody downloads an executable whose image is missing.
      - name: Create the release with its files
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release create "$GITHUB_REF_NAME" ./* --repo "$GITHUB_REPOSITORY" --verify-tag \
            --title "Convoy $VERSION" --notes-file notes.md --prerelease=${{ contains(github.ref_name, '-') }}
