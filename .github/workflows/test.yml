name: Tests
on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      # For the packages of a real Kubernetes.
      - uses: mamba-org/setup-micromamba@v2
      # The lab creates hosts from Linux namespaces, which needs root.
      # Its hosts run Debian, which the mirrors of Ubuntu do not have. Name a mirror in the repository's variable DEBIAN_MIRROR.
      - run: sudo env "PATH=$PATH" "DOTNET_ROOT=$DOTNET_ROOT" "CLUSTERPANEL_LAB_MIRROR=${{ vars.DEBIAN_MIRROR }}" ./test
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: output
          path: output/
