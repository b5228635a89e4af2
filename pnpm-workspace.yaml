packages:
  - contracts
  - vm
  - sdk
  - cli-kit
  - storage-node
  - worker-node
  - network-node
  - pay-node
  - cli
  - subgraph
  - examples
  - app

# Engines are checked against this version, so that optional platform packages install on an older host Node.
nodeVersion: 26.15.1
# Every script installs first what is missing.
verifyDepsBeforeRun: install
saveExact: true
preferWorkspacePackages: true
linkWorkspacePackages: true

# Tests and scripts use our packages. Named in package.json, they would make npm fail before `prepare` runs.
packageExtensions:
  conun:
    dependencies:
      "@conun/cli": workspace:*
      "@conun/cli-kit": workspace:*
      "@conun/contracts": workspace:*
      "@conun/network-node": workspace:*
      "@conun/pay-node": workspace:*
      "@conun/sdk": workspace:*
      "@conun/storage-node": workspace:*
      "@conun/vm": workspace:*
      "@conun/worker-node": workspace:*

# Every package with a build script is named here: true runs it, false leaves it out.
allowBuilds:
  "@foundry-rs/anvil": false # would download what its platform package already brings
  node: true
  esbuild: true

# Of jco-transpile only the parser of WebAssembly text is used: without its optimiser (93 MiB) and what is native.
overrides:
  "@bytecodealliance/jco-transpile>binaryen": "-"
  "@bytecodealliance/jco-transpile>oxc-minify": "-"
  "@bytecodealliance/jco-transpile>@bytecodealliance/preview3-shim": "-"
  # package.json names the folder that exists only after an install from the git address: scripts/npm-prepare.mjs.
  "conun>@conun/sdk": workspace:*

# No dependency adds instructions of its own to this repository.
permissions:
  hardhat:
    skills: false

# One version for everything that is released, and for the repository, whose CHANGELOG.md tells what changed.
versioning:
  fixed:
    - - conun
      - "@conun/contracts"
      - "@conun/vm"
      - "@conun/sdk"
      - "@conun/cli-kit"
      - "@conun/storage-node"
      - "@conun/worker-node"
      - "@conun/network-node"
      - "@conun/pay-node"
      - "@conun/cli"
      - "@conun/subgraph"
      - "@conun/examples"
      - "@conun/app"
