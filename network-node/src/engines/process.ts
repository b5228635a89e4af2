import { type ChildProcess, spawn } from "node:child_process";
import { appendFileSync, renameSync, statSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { networkError } from "../errors.ts";
import { engineEnvironment } from "./environment.ts";
import type { EngineName } from "./find.ts";
import { consensusFailureOf, readLines } from "./output.ts";

/** Sees to it that a child ends when this process is killed. */
export type Guard = (child: ChildProcess, signal: NodeJS.Signals) => void;

export interface EngineProcess {
  /** Resolves when it has ended, with an error that says how. */
  readonly ended: Promise<Error>;
  /** Tries something until it works; throws if the engine ends before. */
  until<T>(attempt: () => Promise<T>, signal: AbortSignal): Promise<T>;
  /** Asks it to end, and waits for that. */
  stop(): Promise<void>;
}

export interface ProcessOptions {
  readonly name: EngineName;
  /** File for what it prints; one older file is kept beside it. */
  readonly log: string;
  readonly guard?: Guard | undefined;
}

export const LOG_BYTES = 4 * 2 ** 20;
/** geth writes its state when it is asked to end; killed, it executes blocks again at the next start. */
export const STOP_MS = 60_000;
const RETRY_MS = 100;
/** Characters of its last words that errors repeat. */
const TOLD = 300;

function append(log: string, text: string): void {
  try {
    appendFileSync(log, text);
    if (statSync(log).size > LOG_BYTES) renameSync(log, `${log}.1`);
  } catch {
    // A full disk is told by the engine's end.
  }
}

/** The `until` of an engine that ends so. */
export function untilWorks(ended: Promise<Error>): EngineProcess["until"] {
  let end: Error | undefined;
  void ended.then((error) => (end = error));
  return async (attempt, signal) => {
    for (; end === undefined; await sleep(RETRY_MS, undefined, { signal })) {
      try {
        return await attempt();
      } catch {
        // It does not listen yet.
      }
    }
    throw end;
  };
}

export function startProcess(
  path: string,
  args: readonly string[],
  { name, log, guard }: ProcessOptions,
): EngineProcess {
  const env = { ...engineEnvironment(), ...process.env };
  // A group of its own: the terminal's ctrl-C must not end the engines in any order.
  const child = spawn(path, args, { env, stdio: ["ignore", "pipe", "pipe"], detached: process.platform !== "win32" });
  guard?.(child, "SIGTERM");
  let last = "";
  for (const stream of [child.stdout, child.stderr]) {
    readLines(stream, (line) => {
      const failure = name === "cometbft" ? consensusFailureOf(line) : undefined;
      if (failure !== undefined) child.kill("SIGKILL");
      if (failure !== undefined || /^(?:panic|Fatal|CRIT|ERROR)/.test(line)) last = (failure ?? line).slice(0, TOLD);
    });
    stream.on("data", (text: string) => append(log, text));
  }
  const ended = new Promise<string>((resolve) => {
    child.once("error", (error) => resolve(error.message));
    child.once("close", (code, signal) => resolve(signal ?? `exit code ${code}`));
  }).then((how) => {
    return networkError("ENGINE_FAILED", `${name} has ended (${how}). ${last}`.trim(), { hint: `Read ${log}.` });
  });
  return {
    ended,
    until: untilWorks(ended),
    async stop() {
      child.kill("SIGTERM");
      const force = setTimeout(() => child.kill("SIGKILL"), STOP_MS);
      await ended;
      clearTimeout(force);
    },
  };
}
