import { type SpawnOptions, spawn } from "node:child_process";
import { guard } from "@conun/cli/internal/local";
import { subgraphError } from "./errors.ts";

/** A program that runs for us. */
export interface Child {
  /** Resolves when it has ended, with its exit code or the signal that ended it. */
  readonly ended: Promise<number | string>;
  /** Aborts, with a SubgraphError `GRAPH_ENDED`, when it ends before {@link Child.end} is called. */
  readonly lost: AbortSignal;
  /** Resolves when it prints a line with this text. */
  says(text: string): Promise<void>;
  /**
   * Waits for something that the program is to do; the signal that `done` gets ends when the waiting does.
   *
   * @throws SubgraphError `GRAPH_NOT_STARTED`, with what it printed last, if it ends before or takes longer.
   */
  until(done: (signal: AbortSignal) => Promise<void>, signal: AbortSignal): Promise<void>;
  /** Asks it to end with a signal, ends it after `timeoutMs`, and waits until it has ended. */
  end(signal: NodeJS.Signals, timeoutMs: number): Promise<void>;
}

export interface ChildOptions extends Pick<SpawnOptions, "env" | "uid" | "gid" | "cwd"> {
  /** What it is called in errors. */
  readonly name: string;
  /** Ends it when we cannot any more, because we were killed. */
  readonly atOnce: NodeJS.Signals;
  /** Called for each line that it prints. */
  readonly log?: ((line: string) => void) | undefined;
}

const KEPT_LINES = 20;
const TIMEOUT_MS = 120_000;

/** Starts a program that ends with us at the latest. */
export function startChild(path: string, args: readonly string[], options: ChildOptions): Child {
  const { name, atOnce, log, ...rest } = options;
  // A group of its own: the terminal's ctrl-C must not end it before those who still use it.
  const child = spawn(path, args, { ...rest, stdio: ["ignore", "pipe", "pipe"], detached: true });
  guard(child, atOnce);
  const endWithUs = () => child.kill(atOnce);
  process.once("exit", endWithUs);
  const ended = new Promise<number | string>((resolve) => {
    child.once("error", (error) => resolve(error.message));
    child.once("close", (code, signal) => resolve(signal ?? code ?? "an unknown end"));
  }).finally(() => process.off("exit", endWithUs));

  const last: string[] = [];
  const waiting = new Map<string, () => void>();
  const hear = (line: string) => {
    last.push(line);
    if (last.length > KEPT_LINES) last.shift();
    log?.(line);
    for (const [text, resolve] of waiting) if (line.includes(text)) resolve();
  };
  for (const stream of [child.stdout, child.stderr]) {
    let begun = "";
    stream.setEncoding("utf8").on("data", (part: string) => {
      const lines = (begun + part).split("\n");
      begun = lines.pop() ?? "";
      lines.forEach(hear);
    });
    stream.once("end", () => hear(begun));
  }

  const saying = (what: string) => `${name} ${what}:\n${last.join("\n")}`;
  const failed = (what: string) => subgraphError("GRAPH_NOT_STARTED", saying(what));
  const lost = new AbortController();
  let wanted = true;
  void ended.then((how) => wanted && lost.abort(subgraphError("GRAPH_ENDED", saying(`has ended with ${how}`))));
  return {
    ended,
    lost: lost.signal,
    says: (text) => new Promise((resolve) => waiting.set(text, resolve)),
    async until(done, signal) {
      const over = new AbortController();
      const either = AbortSignal.any([signal, over.signal]);
      const late = setTimeout(() => over.abort(failed("did not start in time")), TIMEOUT_MS);
      void ended.then((how) => over.abort(failed(`ended with ${how}`)));
      const stopped = new Promise<never>((_, reject) => {
        either.addEventListener("abort", () => reject(either.reason));
        if (either.aborted) reject(either.reason);
      });
      try {
        await Promise.race([done(either), stopped]);
      } finally {
        clearTimeout(late);
        over.abort();
      }
    },
    async end(signal, timeoutMs) {
      wanted = false;
      child.kill(signal);
      const force = setTimeout(() => child.kill("SIGKILL"), timeoutMs);
      await ended;
      clearTimeout(force);
    },
  };
}
