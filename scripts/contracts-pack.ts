// Compiles the contracts and writes contracts/compiled.json.br, which spares a new clone the compiler:
// `pnpm contracts:pack`. With `--check` it only says whether that file holds what the sources compile to.
import { parseArgs } from "node:util";
import { PACKED, pack, packedProblem } from "./contracts/compiled.ts";
import { main } from "./lib/main.ts";
import { compileContracts } from "./prepare.ts";

await main(async () => {
  const { values } = parseArgs({ options: { check: { type: "boolean" } } });
  await compileContracts();
  if (!values.check) await pack();
  const problem = await packedProblem();
  if (problem !== undefined) throw new Error(problem);
  process.stdout.write(`${PACKED} holds what the sources compile to\n`);
});
