# Runs every test, with random seeds: also the end-to-end and soak files that ci.yml leaves out.
name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  all:
    uses: ./.github/workflows/ci.yml
    with:
      stages: tools all
