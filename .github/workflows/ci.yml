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
    # On the runner itself: in a job container /tmp is overlayfs, where Podman refuses to keep its images.
    runs-on: ubuntu-24.04
    # Each stage has its own, shorter deadline.
    timeout-minutes: 360
    env:
      STAGES: ${{ inputs.stages }}
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - uses: actions/setup-python@v6
        with:
          python-version: "3.15"
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27"
          # The repository has no Go module, and the programs that Go builds are cached below.
          cache: false
      - name: Use Rust 1.100
        run: rustup toolchain install 1.100 --profile minimal --no-self-update && rustup default 1.100
      - uses: mamba-org/setup-micromamba@v2
      - name: Allow the user namespaces that tests create
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - name: Remove Podman 4, so that .ci/tools installs Podman 5
        run: sudo apt-get remove -y podman crun
      - name: Give rootless containers a user session with CPU limits
        run: |
          sudo mkdir -p /etc/systemd/system/user@.service.d
          printf '[Service]\nDelegate=cpu memory pids\n' | sudo tee /etc/systemd/system/user@.service.d/delegate.conf
          sudo systemctl daemon-reload
          sudo loginctl enable-linger "$USER"
          sudo systemctl restart "user@$UID"
          echo "XDG_RUNTIME_DIR=/run/user/$UID" >> "$GITHUB_ENV"
      - uses: actions/cache@v4
        with:
          path: |
            ~/.cache/conun-ci
            ~/go/bin
          key: tools-${{ hashFiles('.ci/tools') }}
      - run: echo "$STAGES" | xargs .ci/run
