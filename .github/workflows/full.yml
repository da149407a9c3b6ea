name: All scenarios
on:
  schedule:
    - cron: "0 1 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    # GitHub ends a job after six hours, which is too short for all scenarios.
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]
    steps:
      - uses: actions/checkout@v4
        with:
          # --full upgrades a panel that it builds from an earlier commit.
          fetch-depth: 0
      - uses: ./.github/actions/test
        with:
          options: --full --shard ${{ matrix.shard }}/${{ strategy.job-total }}
          mirror: ${{ vars.DEBIAN_MIRROR }}
