// Runs the test files that its parent sends, one at a time, and replies with each outcome. It never calls process.exit:
// after the parent disconnects, only a leaked handle keeps it alive.
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { Assertion } from "chai";
import Mocha from "mocha";
import { at } from "../lib/workspace.ts";
import { broken, type Failure, type Outcome } from "./outcome.ts";
import type { TestReply, TestRequest } from "./test-process.ts";

interface Settings {
  readonly require: readonly string[];
  readonly timeout: number;
  readonly slow: number;
  readonly "forbid-only": boolean;
}

const settings = JSON.parse(readFileSync(at(".mocharc.json"), "utf8")) as Settings;

/** With the difference of a failed comparison, because Chai's own message leaves out nested values. */
function messageOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  // Mocha's reporter has turned both values into text by now.
  const { actual, expected } = error as { actual?: unknown; expected?: unknown };
  if (typeof actual !== "string" || typeof expected !== "string") return error.message;
  return `${error.message}\n${Mocha.reporters.Base.generateDiff(actual, expected)}`;
}

/** Time-outs catch hangs, and are written for a file that runs alone. Here up to four files share a core. */
const TIMEOUT_FACTOR = 4;
const extended = new WeakSet<Mocha.Runnable>();

function extendTimeout(runnable: Mocha.Runnable): void {
  if (!extended.has(runnable)) runnable.timeout(runnable.timeout() * TIMEOUT_FACTOR);
  extended.add(runnable);
}

/** The SDK keeps invitations by address for the whole process, and a later file's server may get an earlier one's port. */
function forgetInvitations(): void {
  const registry: Record<string, Map<string, unknown>> = Reflect.get(globalThis, Symbol.for("conun.credentials")) ?? {};
  for (const map of Object.values(registry)) map.clear();
}

async function runFiles({ files, grep, bail }: TestRequest): Promise<Outcome> {
  forgetInvitations();
  for (const setup of settings.require) await import(pathToFileURL(at(setup)).href);
  const { timeout, slow, "forbid-only": forbidOnly } = settings;
  const mocha = new Mocha({ timeout, slow, forbidOnly, bail, grep });
  // For suites that start their tests together, before Mocha reaches them.
  process.env.CONUN_TEST_GREP = mocha.options.grep instanceof RegExp ? mocha.options.grep.source : "";
  if (process.env.CONUN_TEST_NODE === "geth")
    mocha.rootHooks((await import("../../test/lib/needs-geth.ts")).mochaHooks);
  for (const file of files) mocha.addFile(file);
  await mocha.loadFilesAsync();
  const outcome = { passed: 0, skipped: 0, failed: [] as Failure[] };
  await new Promise((resolve) =>
    mocha
      .run(resolve)
      .on("test", extendTimeout)
      .on("hook", extendTimeout)
      .on("pass", () => outcome.passed++)
      .on("pending", () => outcome.skipped++)
      .on("fail", (test, error) => outcome.failed.push({ title: test.fullTitle(), message: messageOf(error) })),
  );
  mocha.dispose();
  return outcome;
}

// As in Mocha's own command: an unhandled rejection fails the running test.
process.on("unhandledRejection", (reason) => {
  throw reason;
});
process.on("message", async (request: TestRequest) => {
  const outcome = await runFiles(request).catch((error: unknown) => {
    process.stderr.write(`${error instanceof Error ? error.stack : String(error)}\n`);
    return broken("loading", messageOf(error));
  });
  process.send?.({ outcome, hasHardhatMatchers: "emit" in Assertion.prototype } satisfies TestReply);
});
