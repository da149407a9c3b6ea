name: Tests
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "0 1 * * 0"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ github.event_name == 'schedule' && 360 || 90 }}
    strategy:
      fail-fast: false
      matrix:
        parts:
          - --only format --only unit
          - --only package --only container --only contract
          - --only e2e
    steps:
      - uses: actions/checkout@v4
        with:
          # --full upgrades a panel that it builds from an earlier commit.
          fetch-depth: 0
      - uses: ./.github/actions/test
        with:
          options: ${{ matrix.parts }} ${{ github.event_name == 'schedule' && '--full' || '' }}
          mirror: ${{ vars.DEBIAN_MIRROR }}
