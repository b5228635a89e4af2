// Measures test coverage: `pnpm coverage [suite or file ...]`, for all suites by default. It takes longer than the
// tests. Prints a table by folder, and writes a page for each file to coverage/.
import { existsSync, readFileSync, rmSync } from "node:fs";
import { main } from "./lib/main.ts";
import { mustRun, run } from "./lib/run.ts";
import { at, bin } from "./lib/workspace.ts";
import { prepareContracts } from "./prepare.ts";
import { coverageTable, linesIn } from "./suites/lcov.ts";

const SOURCES = [
  "{contracts,vm,sdk,cli-kit,storage-node,worker-node,network-node,pay-node,cli}/src/**",
  "subgraph/node/**",
  "examples/**",
  "scripts/**",
];
const OTHERS = ["**/generated/**", "**/test/**", "**/node_modules/**"];
/** Where Hardhat writes its report, and where that of TypeScript goes. */
const SOLIDITY = "coverage";
const TYPESCRIPT = "coverage/typescript";

await main(async () => {
  const began = Date.now();
  // Before anything is measured: contracts that count their lines are not those that are deployed.
  await prepareContracts();
  rmSync(at("coverage"), { recursive: true, force: true });
  const counts = at("coverage", "counts");
  const env = { HARDHAT_COVERAGE: "true", NODE_V8_COVERAGE: counts };
  const tests = await run(process.execPath, [at("scripts", "test.ts"), ...process.argv.slice(2)], { env, echo: true });
  if (tests.code === 2) return tests.code;
  const files = [...SOURCES.map((one) => `--include=${one}`), ...OTHERS.map((one) => `--exclude=${one}`)];
  const reports = ["--reporter=lcovonly", "--reporter=html", `--reports-dir=${TYPESCRIPT}`];
  await mustRun(bin("c8"), ["report", "--merge-async", `--temp-directory=${counts}`, ...reports, ...files]);
  rmSync(counts, { recursive: true });
  const found = [SOLIDITY, TYPESCRIPT].map((folder) => at(folder, "lcov.info")).filter((path) => existsSync(path));
  const pages = [`${SOLIDITY}/html/index.html`, `${TYPESCRIPT}/index.html`].filter((page) => existsSync(at(page)));
  const table = coverageTable(found.flatMap((path) => linesIn(readFileSync(path, "utf8"))));
  const seconds = Math.round((Date.now() - began) / 1000);
  process.stdout.write(`\n${table}\n\nLine by line: ${pages.join(", ")} (${seconds} s)\n`);
  return tests.code;
});
