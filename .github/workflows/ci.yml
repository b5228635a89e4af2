name: ci
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      stages:
        description: Arguments of .ci/run
        type: string
permissions:
  contents: read
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  run:
    runs-on: ubuntu-latest
    # Each stage has its own, shorter deadline.
    timeout-minutes: 360
    # .ci/tools installs Debian's packages, and tests create namespaces.
    container:
      image: node:24-bookworm
      options: --init --privileged --shm-size 2g
    env:
      CONUN_TOOLS: /opt/conun-ci
      GOBIN: /opt/conun-ci/bin
      STAGES: ${{ inputs.stages }}
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v2
      - uses: actions/cache@v4
        with:
          path: /opt/conun-ci
          key: tools-${{ hashFiles('.ci/tools') }}
      - run: echo "$STAGES" | xargs .ci/run
