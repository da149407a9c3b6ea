name: Test
description: Runs .ci/run as root, and keeps its logs and screenshots.
inputs:
  options:
    description: The options of ./test.
    required: true
  mirror:
    description: A Debian mirror for the lab's hosts. Empty for Debian's own.
    required: true
runs:
  using: composite
  steps:
    - uses: actions/setup-dotnet@v4
      with:
        global-json-file: global.json
    # For the packages of a real Kubernetes.
    - uses: mamba-org/setup-micromamba@v2
    - uses: actions/cache@v4
      with:
        path: ${{ runner.temp }}/cache
        key: ${{ inputs.options }} ${{ hashFiles('**/packages*.lock.json', 'lab/real/**') }}
    # The lab creates hosts from Linux namespaces, which needs root. Its hosts run Debian, which the mirrors of Ubuntu do not have.
    - shell: bash
      env:
        NUGET_PACKAGES: ${{ runner.temp }}/cache/nuget
        CLUSTERPANEL_LAB_CACHE: ${{ runner.temp }}/cache/lab
        CLUSTERPANEL_LAB_MIRROR: ${{ inputs.mirror }}
      run: sudo -E env "PATH=$PATH" .ci/run ${{ inputs.options }}
    - if: always()
      shell: bash
      run: sudo chown -R "$USER" "$RUNNER_TEMP" .
    - uses: actions/upload-artifact@v4
      if: always()
      with:
        name: output-${{ strategy.job-index }}
        path: output/
