import { rmSync } from "node:fs";
import { conunPaths } from "../../sdk/src/node/paths.ts";
import { EXECUTOR } from "../lib/workspace.ts";
import {
  prepareApp,
  prepareArtifacts,
  prepareContracts,
  prepareExecutor,
  preparePackages,
  prepareSubgraph,
} from "../prepare.ts";
import { dropOutdatedEngines } from "./engine-cache.ts";
import { usesAny } from "./fixtures.ts";
import type { TestJob } from "./jobs.ts";
import { isCurrent, PROGRAM_BUNDLES } from "./programs.ts";

export async function prepareBundles(): Promise<void> {
  for (const bundle of PROGRAM_BUNDLES.filter((one) => !isCurrent(one))) {
    rmSync(bundle.stamp, { force: true });
    await (await import("../bundle/checkout.ts")).bundleCheckout(bundle.source, bundle);
  }
}

/** Builds what these jobs read, where it is out of date. */
export async function prepareFor(jobs: readonly TestJob[]): Promise<void> {
  const files = jobs.flatMap((job) => job.files);
  const endToEnd = jobs.flatMap((job) => (job.tier === "e2e" ? job.files : []));
  const some = (pattern: RegExp, among = files): boolean => among.some((file) => pattern.test(file));
  const uses = (...modules: string[]): boolean => files.some((file) => usesAny(file, modules));
  await Promise.all([prepareExecutor(), prepareContracts()]);
  dropOutdatedEngines(conunPaths().cache, EXECUTOR);
  await Promise.all([
    some(/^test\/(solidity|contracts)\//) && prepareArtifacts(),
    (uses("subgraph/node/subgraph.ts", "subgraph/test/lib/indexed.ts") || some(/^(subgraph|cli|test)\//, endToEnd)) &&
      prepareSubgraph(),
    (endToEnd.length > 0 || some(/^worker-node\/test\/(web\/serve-app|page\/setup)/)) && prepareApp(),
    uses("test/lib/installed-packages.ts") && preparePackages(),
    uses("test/lib/command.ts", "network-node/test/lib/network.ts") && prepareBundles(),
  ]);
}
