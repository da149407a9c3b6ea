name: Tests
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "0 1 * * 0"
  workflow_dispatch:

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
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      # For the packages of a real Kubernetes.
      - uses: mamba-org/setup-micromamba@v2
      - uses: actions/cache@v4
        with:
          path: ${{ runner.temp }}/cache
          key: ${{ matrix.parts }} ${{ hashFiles('**/packages*.lock.json', 'lab/real/**') }}
      # The lab creates hosts from Linux namespaces, which needs root. Its hosts run Debian, which the mirrors of Ubuntu do not have.
      - env:
          NUGET_PACKAGES: ${{ runner.temp }}/cache/nuget
          CLUSTERPANEL_LAB_CACHE: ${{ runner.temp }}/cache/lab
          CLUSTERPANEL_LAB_MIRROR: ${{ vars.DEBIAN_MIRROR }}
        run: sudo -E env "PATH=$PATH" .ci/run ${{ matrix.parts }} ${{ github.event_name == 'schedule' && '--full' || '' }}
      - if: always()
        run: sudo chown -R "$USER" "$RUNNER_TEMP/cache" output
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: output-${{ strategy.job-index }}
          path: output/
