// Runs the Solidity tests (all, or the files named) in this process and leaves the outcome in CONUN_TEST_OUTCOME.
import { writeFileSync } from "node:fs";
import { relative } from "node:path";
import { createHardhatRuntimeEnvironment } from "hardhat/hre";
import type { SolidityTestProfileUserConfig } from "hardhat/types/test";
import config from "../../hardhat.config.ts";
import { CHOSEN_HARDFORK } from "../../test/lib/hardfork.ts";
import { volume } from "../../test/lib/volume.ts";
import { at, ROOT } from "../lib/workspace.ts";
import { prepareArtifacts } from "../prepare.ts";
import type { Failure, Outcome } from "./outcome.ts";

interface SolidityRun {
  readonly suiteResults: readonly {
    readonly id: { readonly name: string; readonly source: string };
    readonly testResults: readonly { readonly name: string; readonly status: string; readonly reason?: string }[];
  }[];
}

/** Cases per fuzz test, unless the run has the full volume or measures coverage. */
const QUICK_RUNS = 32;

const [grep, ...testFiles] = process.argv.slice(2);
const isCounted = process.env.HARDHAT_COVERAGE === "true";
// Contracts that count their lines are not those that are deployed: they are kept apart.
const apart = { ...config.paths, artifacts: "./cache/coverage/artifacts", cache: "./cache/coverage" };
const chosen = isCounted ? { ...config, paths: apart } : config;
// They run by the rules of a network: by the newest that Hardhat calls stable where none are chosen.
const rules = { type: "edr-simulated", ...(CHOSEN_HARDFORK && { hardfork: CHOSEN_HARDFORK }) } as const;
const options = { config: at("hardhat.config.ts"), network: "rules" };
const usual = config.test?.solidity as SolidityTestProfileUserConfig;
// The run counts that tests set for the default profile do not apply to `quick`.
const profiles = { default: usual, quick: { ...usual, fuzz: { runs: QUICK_RUNS } } };
const settings = { ...chosen, test: { solidity: { profiles } }, networks: { rules } };
const hre = await createHardhatRuntimeEnvironment(settings, options, ROOT);
// Tests deploy contracts by name, and those are built only where they are asked for.
if (isCounted) await hre.tasks.getTask("build").run({ noTests: true });
else await prepareArtifacts();
const task = hre.tasks.getTask(["test", "solidity"]);
const result = (await task.run({
  testFiles: testFiles.map((file) => relative(ROOT, file)),
  testProfile: isCounted ? "default" : volume("quick", "default"),
  ...(grep ? { grep } : {}),
  ...(isCounted ? { grepExclude: "_gas\\(\\)" } : {}), // counting takes gas, too
})) as { success: boolean; value?: SolidityRun; error?: SolidityRun };

const run = result.value ?? result.error;
if (run === undefined) throw new Error("Hardhat gave no result for the Solidity tests");
const tests = run.suiteResults.flatMap(({ id, testResults }) =>
  testResults.map(({ name, status, reason }) => ({ title: `${id.name} ${name}`, status, message: reason ?? "failed" })),
);
const count = (status: string): number => tests.filter((test) => test.status === status).length;
const failed: Failure[] = tests.filter(({ status }) => status === "Failure");
if (!result.success && failed.length === 0) {
  failed.push({ title: "solidity", message: "the test run ended with an error" });
}
const outcome: Outcome = { passed: count("Success"), skipped: count("Skipped"), failed };

const path = process.env.CONUN_TEST_OUTCOME;
if (path !== undefined) writeFileSync(path, JSON.stringify(outcome));
process.exitCode = failed.length === 0 ? 0 : 1;
