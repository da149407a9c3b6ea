name: Tests
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        parts:
          - --only format --only unit
          - --only package --only container --only contract
          - --only e2e
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/test
        with:
          options: ${{ matrix.parts }}
          mirror: ${{ vars.DEBIAN_MIRROR }}
