import { writeFileSync } from "node:fs";
import { relative } from "node:path";
import mocha from "mocha";
import { ROOT } from "../lib/workspace.ts";
import type { Failure, Outcome } from "./outcome.ts";
import { keepTime } from "./times.ts";

/** Seconds from which on a file is worth a line of its own: these are what makes a run long. */
const SLOW_SECONDS = 15;

/** Mocha's `spec` output for the reader, and the outcome as JSON in the file named by CONUN_TEST_OUTCOME. */
class OutcomeReporter extends mocha.reporters.Spec {
  constructor(runner: Mocha.Runner, options?: Mocha.MochaOptions) {
    super(runner, options);
    const failed: Failure[] = [];
    let passed = 0;
    let skipped = 0;
    runner.on("pass", () => passed++);
    runner.on("pending", () => skipped++);
    runner.on("fail", (test, error) => {
      failed.push({ title: test.fullTitle(), message: error instanceof Error ? error.message : String(error) });
    });
    const seconds = new Map<string, number>();
    let began = Date.now();
    runner.on("suite", ({ parent }) => {
      if (parent?.root) began = Date.now();
    });
    runner.on("suite end", ({ parent, file = "" }) => {
      const path = relative(ROOT, file);
      if (parent?.root) seconds.set(path, (seconds.get(path) ?? 0) + (Date.now() - began) / 1000);
    });
    runner.once("end", () => {
      const slow = [...seconds].filter(([, time]) => time >= SLOW_SECONDS).sort(([, a], [, b]) => b - a);
      for (const [file, time] of slow) process.stdout.write(`  ${time.toFixed(0)} s  ${file}\n`);
      const chain = process.env.CONUN_TEST_NODE ?? process.env.CONUN_TEST_HARDFORK;
      const isUsual = !process.argv.includes("--grep") && chain === undefined;
      if (isUsual && runner.failures === 0) for (const [file, time] of seconds) keepTime(file, time);
      const path = process.env.CONUN_TEST_OUTCOME;
      if (path === undefined) return;
      const outcome: Outcome = { passed, skipped, failed };
      writeFileSync(path, JSON.stringify(outcome));
    });
  }
}

// Mocha loads reporters with require().
export { OutcomeReporter as "module.exports" };
