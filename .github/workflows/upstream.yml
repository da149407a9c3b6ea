name: Upstream
on:
  schedule:
    - cron: "0 3 * * 3"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        network: [calico, flannel]
    env:
      CLUSTERPANEL_TEST_POD_NETWORK: ${{ matrix.network }}
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/test
        with:
          options: --upstream all
          mirror: ${{ vars.DEBIAN_MIRROR }}
