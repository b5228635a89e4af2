import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { at, ROOT } from "../lib/workspace.ts";
import { broken, NOTHING, type Outcome } from "./outcome.ts";
import { reapGroup, signalGroup } from "./process-group.ts";

/** How tests run: in Hardhat or in Mocha, which may use the simulation, geth, or new network and mount namespaces. */
export type Mode = "solidity" | "mocha" | "simulation" | "geth" | "namespaces";

export interface TestRequest {
  readonly files: readonly string[];
  readonly grep?: string | undefined;
  readonly bail?: boolean | undefined;
}

export interface TestReply {
  readonly outcome: Outcome;
  readonly hasHardhatMatchers: boolean;
}

export interface ProcessOptions {
  /** Prints the output as it comes instead of capturing it. */
  readonly stream?: boolean;
  /** Milliseconds that the process and its children have to exit after the last test. */
  readonly graceMs?: number;
}

const VARIABLES: Partial<Record<Mode, NodeJS.ProcessEnv>> = {
  geth: { CONUN_TEST_NODE: "geth" },
  simulation: { UV_THREADPOOL_SIZE: "1" },
};
const GRACE_MS = 30_000;
const UNSHARE = ["--user", "--map-root-user", "--net", "--mount"];

function commandOf(mode: Mode, { files, grep = "" }: TestRequest): [string, string[]] {
  if (mode === "solidity") return [process.execPath, [at("scripts/suites/solidity.ts"), grep, ...files]];
  const args = ["--conditions=conun-source", at("scripts/suites/mocha-worker.ts")];
  if (mode !== "namespaces" || spawnSync("unshare", [...UNSHARE, "true"]).status !== 0) return [process.execPath, args];
  return ["unshare", [...UNSHARE, "env", "CONUN_TEST_APART=1", process.execPath, ...args]];
}

/**
 * A process that runs tests, in its own process group. A Mocha process takes one request after another, because loading
 * the packages costs more than most test files. `mocha --parallel` does that too, but kills its workers, which hides leaks.
 */
export class TestProcess {
  readonly #mode: Mode;
  readonly #options: ProcessOptions;
  readonly #folder = mkdtempSync(join(tmpdir(), "conun-test-"));
  readonly #log = join(this.#folder, "output.txt");
  readonly #outcomeFile = join(this.#folder, "outcome.json");
  readonly #exit = Promise.withResolvers<string>();
  readonly #kill = (): void => {
    signalGroup(this.#child?.pid, "SIGKILL");
    rmSync(this.#folder, { recursive: true, force: true });
  };
  #child: ChildProcess | undefined;
  #hasFailed = false;
  #bytesTaken = 0;
  /** Whether a file has loaded Hardhat's Chai matchers into the process. */
  hasHardhatMatchers = false;

  constructor(mode: Mode, options: ProcessOptions = {}) {
    this.#mode = mode;
    this.#options = options;
  }

  /** Undefined before the first request. */
  get pid(): number | undefined {
    return this.#child?.pid;
  }

  async run(given: TestRequest): Promise<Outcome> {
    const request = { ...given, files: given.files.map((file) => resolve(ROOT, file)) };
    this.#child ??= this.#spawn(request);
    const reply = Promise.withResolvers<Outcome>();
    this.#child.once("message", ({ outcome, hasHardhatMatchers }: TestReply) => {
      this.hasHardhatMatchers = hasHardhatMatchers;
      reply.resolve(outcome);
    });
    // If sending fails, the exit is reported.
    if (this.#child.connected) this.#child.send(request, () => undefined);
    const ended = await Promise.race([reply.promise, this.#exit.promise]);
    const outcome = typeof ended === "string" ? this.#outcomeAtExit(ended) : ended;
    this.#hasFailed ||= outcome.failed.length > 0;
    return outcome;
  }

  /** What the process has printed since the last call. */
  takeOutput(): string {
    if (this.#options.stream) return "";
    const bytes = readFileSync(this.#log).subarray(this.#bytesTaken);
    this.#bytesTaken += bytes.length;
    return bytes.toString();
  }

  /** Lets the process exit. The outcome has a failure if it crashed after its last test, or left something running. */
  async close(): Promise<Outcome> {
    if (this.#child?.connected) this.#child.disconnect();
    const leaked = await reapGroup(this.#child?.pid, this.#options.graceMs ?? GRACE_MS);
    const [exit, output] = [await this.#exit.promise, this.takeOutput()];
    process.off("exit", this.#kill);
    rmSync(this.#folder, { recursive: true, force: true });
    if (leaked !== undefined) return broken("clean-up", `something was left running after the last test: ${leaked}`);
    return exit === "0" || this.#hasFailed ? NOTHING : broken("clean-up", `the process exited with ${exit}\n${output}`);
  }

  #outcomeAtExit(exit: string): Outcome {
    if (existsSync(this.#outcomeFile)) return JSON.parse(readFileSync(this.#outcomeFile, "utf8")) as Outcome;
    return broken("process", `the tests broke off before their end (exit ${exit})`);
  }

  #spawn(request: TestRequest): ChildProcess {
    const output = this.#options.stream ? "inherit" : openSync(this.#log, "a");
    const node = VARIABLES[this.#mode];
    const child = spawn(...commandOf(this.#mode, request), {
      cwd: ROOT,
      env: { NODE_COMPILE_CACHE: at("cache", "node"), ...process.env, ...node, CONUN_TEST_OUTCOME: this.#outcomeFile },
      stdio: ["ignore", output, output, this.#mode === "solidity" ? "ignore" : "ipc"],
      detached: process.platform !== "win32",
    });
    if (output !== "inherit") closeSync(output);
    child.once("error", ({ message }) => this.#exit.resolve(message));
    child.once("exit", (code, signal) => this.#exit.resolve(signal ?? String(code)));
    process.once("exit", this.#kill);
    return child;
  }
}
