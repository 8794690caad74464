# Builds what a release consists of, and keeps it with the run. docs/CONTRIBUTING.md has the steps before and after.
name: Release

on:
  push: { tags: ['v*'] }

permissions: { contents: read }

jobs:
  build:
    strategy:
      matrix:
        os: [ubuntu-latest, ubuntu-24.04-arm]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      - name: The tag names the version of package.json
        run: test "$GITHUB_REF_NAME" = "v$(node -p "require('./package.json').version")"
      - name: The archive, the Debian package and the npm package
        run: npm run release && npm pack --pack-destination release
      - name: The image
        run: |
          docker build --tag "tocsin:${GITHUB_REF_NAME#v}" .
          docker save "tocsin:${GITHUB_REF_NAME#v}" | gzip >release/image.tar.gz
      - uses: actions/upload-artifact@v4
        with:
          name: tocsin-${{ github.ref_name }}-${{ runner.arch }}
          path: release
