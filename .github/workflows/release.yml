# Publishes a tag: the packages as a GitHub release, and the image in the repository's container registry. Nothing is published unless all tests
# and all builds have passed. docs/CONTRIBUTING.md has the steps before and after.
name: Release

on:
  push: { tags: ['v[0-9]+.[0-9]+.[0-9]+'] }

permissions: { contents: read }

jobs:
  tag:
    name: The tag names the version of package.json
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
      - run: test "$GITHUB_REF_NAME" = "v$(node -p "require('./package.json').version")"

  test:
    name: .ci/run, and the rest of CI
    needs: tag
    uses: ./.github/workflows/ci.yml

  build:
    name: Build for ${{ matrix.arch }}
    needs: test
    strategy:
      matrix:
        include:
          - { arch: amd64, os: ubuntu-latest }
          - { arch: arm64, os: ubuntu-24.04-arm }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - name: The archive and the Debian package, with Node.js from nodejs.org and its checksum verified
        run: npm run release -- --download-node
      - name: The npm package, which is the same on all platforms
        if: matrix.arch == 'amd64'
        run: npm pack --pack-destination release
      - name: The image
        run: |
          docker build --tag tocsin:${{ matrix.arch }} --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" .
          docker save --output image.tar tocsin:${{ matrix.arch }}
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.arch }}
          path: |
            release
            image.tar

  publish:
    name: Publish
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions: { contents: write, packages: write }
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with: { pattern: '*64' }
      - name: One list of checksums for all files
        run: |
          mkdir files
          for arch in amd64 arm64; do (cd "$arch/release" && sha256sum --check sha256sums.txt); done
          cp ./*/release/tocsin* files
          cd files
          sha256sum tocsin* >sha256sums.txt
      - name: The image
        run: |
          # The registry accepts only names in lower case.
          image=ghcr.io/${GITHUB_REPOSITORY,,}:${GITHUB_REF_NAME#v}
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          for arch in amd64 arm64; do
            docker load --input "$arch/image.tar"
            docker tag "tocsin:$arch" "$image-$arch"
            docker push "$image-$arch"
          done
          docker buildx imagetools create --tag "$image" "$image-amd64" "$image-arm64"
          echo "IMAGE=$image" >>"$GITHUB_ENV"
      - name: The release
        run: |
          changelog=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/CHANGELOG.md
          gh release create "$GITHUB_REF_NAME" files/* --verify-tag --title "Tocsin ${GITHUB_REF_NAME#v}" \
            --notes "Read [the changelog]($changelog) before you upgrade. The image is \`$IMAGE\`."
