import { execFileSync, spawn, spawnSync } from "node:child_process";
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { at, ROOT } from "../lib/workspace.ts";
import { broken, NOTHING, type Outcome } from "./outcome.ts";
import type { Suite } from "./suites.ts";

export interface SuiteOptions {
  readonly grep?: string;
  readonly bail: boolean;
  /** Whether markets are opened on geth, not on the development chain. */
  readonly geth?: boolean;
  /** Whether it runs in namespaces of its own, for networks and disks, where the system has them. */
  readonly apart?: boolean;
  /** Shows what the suite printed, all at once when it has ended; it prints as it goes where this is left out. */
  readonly show?: (output: string) => void;
}

/**
 * A suite that is through has this long to end, and as long again has what it started: something that keeps running longer has
 * been left behind. Processes notice that who started them is gone only when they are given a turn.
 */
const LINGER_MS = 15_000;

/** Mocha's `_mocha` stays in its process; `mocha.js` would start another for the flags in .mocharc.json. */
function command(suite: Suite, options: SuiteOptions): string[] {
  if (suite.kind === "solidity") return [at("scripts/suites/solidity.ts"), options.grep ?? "", ...suite.files];
  return [
    "--conditions=conun-source",
    at("node_modules/mocha/bin/_mocha"),
    "--reporter",
    at("scripts/suites/mocha-reporter.ts"),
    ...(options.grep === undefined ? [] : ["--grep", options.grep]),
    ...(options.bail ? ["--bail"] : []),
    ...(options.geth ? ["--require", at("test/lib/needs-geth.ts")] : []),
    ...suite.files,
  ];
}

const UNSHARE = ["--user", "--map-root-user", "--net", "--mount"];

/** The program that runs a suite, and its arguments. */
function launch(suite: Suite, options: SuiteOptions): [string, string[]] {
  const args = command(suite, options);
  if (!options.apart || spawnSync("unshare", [...UNSHARE, "true"]).status !== 0) return [process.execPath, args];
  return ["unshare", [...UNSHARE, "env", "CONUN_TEST_APART=1", process.execPath, ...args]];
}

function readOutcome(path: string): Outcome | undefined {
  try {
    return JSON.parse(readFileSync(path, "utf8")) as Outcome;
  } catch {
    return undefined;
  }
}

/** Ends everything in the child's process group; tells whether there was something to end. */
function endGroup(pid: number | undefined): boolean {
  if (pid === undefined || process.platform === "win32") return false;
  try {
    return process.kill(-pid, "SIGKILL");
  } catch {
    return false; // nobody left
  }
}

/** Whether all of the child's process group ends by itself: helpers notice only a moment later that it has gone. */
async function groupEnds(pid: number | undefined): Promise<boolean> {
  if (pid === undefined || process.platform === "win32") return true;
  for (let waited = 0; waited < LINGER_MS; waited += 50) {
    try {
      process.kill(-pid, 0);
    } catch {
      return true;
    }
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  return false;
}

/** Command lines of a process group; nothing where there is no `ps`. */
function commandsOf(pid: number | undefined): string {
  try {
    const all = execFileSync("ps", ["-A", "-o", "pgid=,args="], {
      encoding: "utf8",
      stdio: ["ignore", "pipe", "ignore"],
    });
    const own = all.split("\n").filter((line) => Number.parseInt(line, 10) === pid);
    return own.map((line) => line.trim().slice(0, 300)).join("; ");
  } catch {
    return "";
  }
}

/** Runs one suite in a process group of its own. */
export async function runSuite(suite: Suite, options: SuiteOptions): Promise<Outcome> {
  if (suite.files.length === 0) return NOTHING;
  const folder = mkdtempSync(join(tmpdir(), "conun-test-"));
  const path = join(folder, "outcome.json");
  const printed = join(folder, "output.txt");
  const output = options.show === undefined ? undefined : openSync(printed, "w");
  const node = options.geth ? { CONUN_TEST_NODE: "geth" } : {};
  try {
    const child = spawn(...launch(suite, options), {
      cwd: ROOT,
      // Tests start hundreds of processes from the same sources: each compiles them in two thirds of the time.
      env: { NODE_COMPILE_CACHE: at("cache", "node"), ...process.env, ...node, CONUN_TEST_OUTCOME: path },
      stdio: ["ignore", output ?? "inherit", output ?? "inherit"],
      detached: process.platform !== "win32",
    });
    const interrupt = (): void => {
      endGroup(child.pid);
      setImmediate(() => process.exit(130)); // once the suites beside this one are ended too
    };
    process.once("SIGINT", interrupt).once("SIGTERM", interrupt);
    let lingered: string | undefined;
    const since = { through: 0 };
    const watch = setInterval(() => {
      if (since.through === 0 && readOutcome(path) !== undefined) since.through = Date.now();
      if (since.through === 0 || Date.now() - since.through < LINGER_MS) return;
      lingered ??= commandsOf(child.pid);
      child.kill("SIGKILL");
    }, 1000);
    const exit = await new Promise<string>((resolve, reject) => {
      child.on("error", reject);
      child.on("close", (code, signal) => resolve(signal ?? String(code)));
    }).finally(() => {
      clearInterval(watch);
      process.off("SIGINT", interrupt).off("SIGTERM", interrupt);
    });
    if (!(await groupEnds(child.pid))) {
      const left = commandsOf(child.pid);
      if (endGroup(child.pid)) lingered ??= left;
    }
    const outcome = readOutcome(path) ?? broken(suite.name, `the suite broke off before its end (exit ${exit})`);
    const failed = [...outcome.failed];
    if (lingered !== undefined) {
      failed.push({ title: suite.name, message: `something was left running after the last test: ${lingered}` });
    } else if (exit !== "0" && failed.length === 0) {
      failed.push({ title: suite.name, message: `the suite ended with exit ${exit}` });
    }
    return { ...outcome, failed };
  } finally {
    if (output !== undefined) closeSync(output);
    options.show?.(readFileSync(printed, "utf8"));
    rmSync(folder, { recursive: true, force: true });
  }
}
