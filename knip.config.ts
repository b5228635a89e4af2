// How `pnpm lint` finds unused files and exports. Knip follows imports, scripts and `exports` maps by itself.
import { relative } from "node:path";
import type { KnipConfig } from "knip";
import { entriesOf } from "./scripts/lib/entries.ts";
import { isInternal } from "./scripts/lib/internal.ts";
import { PACKAGES, PROJECTS, ROOT } from "./scripts/lib/workspace.ts";

/** By workspace: the files that no import reaches, because they are started, bundled or loaded by their path. */
const STARTED: Readonly<Record<string, readonly string[]>> = {
  ".": [
    "bench/*.ts",
    "bench/kernels/*.ts",
    "bench/{breadth/scheduler-process,plan/million/*,programs/exceptions-side,start/pinning-side,validator/load}.ts",
    "ignition/modules/*.ts",
    "scripts/*.ts",
    "scripts/{bundle/{loader,run},ci/{stage,summary},release/entry,suites/{mocha-worker,solidity}}.ts",
  ],
  app: ["scripts/{build,machine-page}.ts", "src/offline/worker.ts", "src/pages/machine/main.tsx"],
  cli: ["src/{bin,main}.ts"],
  examples: ["*/*.ts"],
  "network-node": ["src/member/storage-main.ts"],
  subgraph: ["node/{main,serve}.ts"],
  vm: ["prelude/main.ts", "scripts/*.ts", "src/pool/{executor,quick-compiler}.ts"],
  "worker-node": ["src/{bin,main}.ts"],
};

const TESTS = "**/*.test.ts";

/** The entry points whose exports serve users, whether or not this repository uses them. */
const PUBLIC = entriesOf(PACKAGES)
  .flatMap(({ modules }) => [...modules])
  .filter(([specifier]) => !isInternal(specifier))
  .map(([, path]) => relative(ROOT, path));

/** Ignition's modules and scripts in the sandbox read these exports, in ways that Knip does not follow. */
const READ_ELSEWHERE = ["contracts/src/deploy/module.ts", "vm/prelude/files.ts"];

export default {
  include: ["files", "exports", "types"],
  // A type that is part of an exported signature stays nameable.
  ignoreExportsUsedInFile: { interface: true, type: true },
  // The compiler of AssemblyScript has its own rules for imports and exports.
  ignore: ["**/assembly/**", "subgraph/src/**"],
  ignoreIssues: Object.fromEntries([...PUBLIC, ...READ_ELSEWHERE, TESTS].map((path) => [path, ["exports", "types"]])),
  workspaces: Object.fromEntries(
    [".", ...PROJECTS].map((folder) => [
      folder,
      {
        entry: [...(STARTED[folder] ?? []), TESTS],
        // The root's entry points export to their runners, and a package's to other packages.
        includeEntryExports: folder !== ".",
      },
    ]),
  ),
} satisfies KnipConfig;
