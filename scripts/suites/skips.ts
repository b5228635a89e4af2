import { existsSync } from "node:fs";
import { add, broken, type Outcome } from "./outcome.ts";

/** Only Debian 12 packages the tests of CPython 3.11. */
const CPYTHON_SKIPS = existsSync("/usr/lib/python3.11/test/test_concurrent_futures.py") ? 0 : 1;

/** How many tests of a file may be skipped in CI, and why. Any other skip means that a tool is missing. */
const EXPECTED_SKIPS: Readonly<Record<string, number>> = {
  // Not every user or container may mount a small disk.
  "storage-node/test/files.test.ts": 2,
  // It checks what root does.
  "subgraph/test/programs.test.ts": process.getuid?.() === 0 ? 0 : 1,
  "test/scenarios/python-executor-calls.heavy.test.ts": CPYTHON_SKIPS,
  "test/scenarios/python-executor.heavy.test.ts": CPYTHON_SKIPS,
  // Only x64 processors can lack SIMD.
  "vm/test/hash.test.ts": process.arch === "x64" ? 0 : 1,
};

/** Adds a failure if a job skipped more tests than expected, or has no test at all. */
export function forbidSkips(name: string, outcome: Outcome, expected = EXPECTED_SKIPS): Outcome {
  const { passed, skipped, failed } = outcome;
  if (passed + skipped + failed.length === 0) return broken("no tests", "the file ran no test");
  const allowed = expected[name] ?? 0;
  if (skipped <= allowed) return outcome;
  const advice = "install what they need (.ci/tools), or give the reason in scripts/suites/skips.ts";
  return add(outcome, broken("unexpected skip", `${skipped} skipped, ${allowed} expected: ${advice}`));
}
