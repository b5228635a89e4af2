// Compiles the contracts and writes contracts/compiled.json.br, so that a new clone needs no compiler: `pnpm
// contracts:pack`. `--check` only reports whether that file matches the sources.
import { parseArgs } from "node:util";
import { cleanBuild } from "./contracts/clean-build.ts";
import { cleanBuildProblem, pack } from "./contracts/compiled.ts";
import { PACKED } from "./contracts/pack-format.ts";
import { main } from "./lib/main.ts";
import { ROOT } from "./lib/workspace.ts";

await main(async () => {
  const { values } = parseArgs({ options: { check: { type: "boolean" } } });
  process.stderr.write("Compiling all contracts: this takes minutes.\n");
  const folder = await cleanBuild();
  if (!values.check) await pack(ROOT, folder);
  const problem = await cleanBuildProblem(ROOT, folder);
  if (problem !== undefined) throw new Error(problem);
  process.stdout.write(`${PACKED} holds what the sources compile to\n`);
});
