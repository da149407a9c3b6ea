name: Release
on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  prove:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/test
        with:
          options: --release
          mirror: ${{ vars.DEBIAN_MIRROR }}

  publish:
    needs: [test, prove]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - run: build/release-notes "$GITHUB_REF_NAME" > "$RUNNER_TEMP/notes.md"
      - env:
          CLUSTERPANEL_LAB_MIRROR: ${{ vars.DEBIAN_MIRROR }}
        run: sudo -E env "PATH=$PATH" ./package --yes
      - env:
          GH_TOKEN: ${{ github.token }}
        run: >-
          gh release create "$GITHUB_REF_NAME" artifacts/packages/* --verify-tag --notes-file "$RUNNER_TEMP/notes.md"
          --prerelease=${{ contains(github.ref_name, '-') }}
