// Runs the tests: `pnpm test [suite or file ...] [--grep TEXT] [--bail]`, with `--heavy` also `*.heavy.test.ts`, some
// 40 minutes more on two cores, and property tests from a seed of their own each time (test/lib/seed.ts); with
// `--changed` those that an edit since the last commit may have broken, the nearest first, as many as take half a
// minute; with `--geth` scenarios of the SDK, the worker, the commands, disputes and the web app on a real node; with
// `--apart` in namespaces of their own. The last line is `N passed, N failed, N skipped`, or "nothing ran: " and why after
// `--changed`; the exit code is 1 when a test failed, 2 on a wrong call.
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import { main } from "./lib/main.ts";
import { prepareApp, prepareArtifacts, prepareContracts, prepareExecutor, prepareSubgraph } from "./prepare.ts";
import { affected, notCovered } from "./suites/changed.ts";
import { GETH_LANES } from "./suites/geth.ts";
import { add, NOTHING, type Outcome, summaryLine } from "./suites/outcome.ts";
import { runSuite, type SuiteOptions } from "./suites/run-suite.ts";
import { type Suite, selectSuites } from "./suites/suites.ts";

const say = (line: string): boolean => process.stdout.write(`${line}\n`);

/** Suites that do not read what is built from the contracts. */
const WITHOUT_CONTRACTS = new Set(["scripts", "vm"]);
/** Suites with tests that read what Hardhat itself has built. */
const WITH_ARTIFACTS = new Set(["solidity", "scenarios"]);

/**
 * Rounds of lanes: the lanes of a round run beside one another, and take about as long. First comes what computes, a lane
 * for each of two cores; then what starts processes and waits for them, and for blocks.
 */
const ROUNDS: readonly (readonly (readonly string[])[])[] = [
  [
    ["solidity", "contracts", "subgraph", "network-node", "released"],
    ["scripts", "vm", "onchain", "examples", "app", "pay-node"],
  ],
  [
    ["scenarios", "hosts"],
    ["worker-node", "storage-node"],
    ["sdk", "cli"],
  ],
];

type Lanes = readonly (readonly Suite[])[];

async function readCommandLine() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      heavy: { type: "boolean" },
      grep: { type: "string" },
      bail: { type: "boolean" },
      changed: { type: "boolean" },
      geth: { type: "boolean" },
      apart: { type: "boolean" },
    },
  });
  if (values.heavy) process.env.CONUN_SEED ??= "random";
  const { bail = false, geth = false, apart = false, heavy = false, changed, grep } = values;
  const options = { bail, geth, apart, ...(grep === undefined ? {} : { grep }) };
  if (geth && positionals.length === 0)
    return { rounds: [GETH_LANES.map((files) => selectSuites(files, false))], options };
  if (!changed) return { rounds: roundsOf(selectSuites(positionals, heavy)), options };
  const found = await affected();
  for (const line of notCovered(found)) say(line);
  return { rounds: found.now.length === 0 ? undefined : roundsOf(selectSuites(found.now, false)), options };
}

function roundsOf(suites: readonly Suite[]): readonly Lanes[] {
  const filled = suites.filter(({ files }) => files.length > 0);
  const missing = filled.find(({ name }) => !ROUNDS.flat(2).includes(name));
  if (missing !== undefined) throw new Error(`the suite "${missing.name}" has no place in scripts/test.ts`);
  const laneOf = (names: readonly string[]) => names.flatMap((name) => filled.filter((suite) => suite.name === name));
  const rounds = ROUNDS.map((lanes) => lanes.map(laneOf).filter((lane) => lane.length > 0));
  // Where there are few, none has to wait for a core.
  return rounds.flat().length <= 2 ? [rounds.flat()] : rounds;
}

interface Result {
  readonly suite: Suite;
  readonly seconds: number;
  readonly outcome: Outcome;
}

async function timed(suite: Suite, options: SuiteOptions): Promise<Result> {
  const start = Date.now();
  const outcome = await runSuite(suite, options);
  return { suite, outcome, seconds: Math.round((Date.now() - start) / 1000) };
}

/** Runs suites one after another, each printing as it goes. */
async function inTurn(suites: readonly Suite[], options: SuiteOptions): Promise<Result[]> {
  const results: Result[] = [];
  for (const suite of suites) {
    say(`\n== ${suite.name}`);
    results.push(await timed(suite, options));
    if (options.bail && results.some(({ outcome }) => outcome.failed.length > 0)) break;
  }
  return results;
}

/** Runs the lanes of each round beside one another; a suite prints when it has ended. */
async function inRounds(rounds: readonly Lanes[], options: SuiteOptions): Promise<Result[]> {
  const run = async (lane: readonly Suite[]): Promise<Result[]> => {
    const results: Result[] = [];
    for (const suite of lane) {
      say(`${suite.name}: running`);
      const show = (output: string): boolean => say(`\n== ${suite.name}\n${output}`);
      results.push(await timed(suite, { ...options, show }));
    }
    return results;
  };
  const results: Result[] = [];
  for (const lanes of rounds) results.push(...(await Promise.all(lanes.map(run))).flat());
  return results;
}

await main(async () => {
  const { rounds, options } = await readCommandLine();
  if (rounds === undefined) return 0;
  const suites = rounds.flat(2);
  await prepareExecutor();
  if (suites.some(({ name }) => !WITHOUT_CONTRACTS.has(name))) await prepareContracts();
  if (suites.some(({ name }) => WITH_ARTIFACTS.has(name))) await prepareArtifacts();
  if (suites.some(({ name }) => name === "subgraph" || name === "app")) await prepareSubgraph();
  if (suites.some(({ name }) => name === "app")) await prepareApp();
  const beside = availableParallelism() > 1 && !options.bail;
  const results = await (beside && rounds.flat().length > 1 ? inRounds(rounds, options) : inTurn(suites, options));
  const total = results.reduce((sum, { outcome }) => add(sum, outcome), NOTHING);
  say("");
  for (const { suite, outcome, seconds } of results) {
    say(`${suite.name.padEnd(12)} ${summaryLine(outcome)} (${seconds} s)`);
  }
  if (total.failed.length > 0) say("\nFailed:");
  for (const { title, message } of total.failed) say(`- ${title}: ${message.split("\n", 1)[0]}`);
  say(`\n${summaryLine(total)}`);
  return total.failed.length === 0 ? 0 : 1;
}, 2);
