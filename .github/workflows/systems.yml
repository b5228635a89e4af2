# Runs the executables on real Windows and macOS, which ci.yml cannot. They are built on Linux, as for a release.
name: systems
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: npx -y pnpm@12 release:build win-x64 darwin-arm64
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: release/*.tar.gz
          retention-days: 1
  windows:
    needs: build
    runs-on: windows-2025
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - uses: actions/download-artifact@v4
        with:
          name: release
          path: release
      - run: tar -xzf (Get-Item release/conun-*-win-x64.tar.gz) -C release
      - run: node scripts/release/smoke.ts release
  macos:
    needs: build
    runs-on: macos-15
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - uses: actions/download-artifact@v4
        with:
          name: release
          path: release
      - run: tar -xzf release/conun-*-darwin-arm64.tar.gz -C release && codesign --force --sign - release/conun
      - run: node scripts/release/smoke.ts release
