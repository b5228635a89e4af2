// Programs seed generators with their process id, and every new namespace would count its processes from 1.
import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { RESUME_VARIABLE } from "./checkpoints/resume-variable.ts";
import { latestEntries } from "./environment.ts";
import { isRoot } from "./host.ts";

/** Linux skips the ids below this one when it starts over. */
const FIRST_ID = 300;
/** How many ids there are to choose from with the usual `pid_max`, and with the kernel's older default. */
const RANGES = [4_000_000, 32_000];
const SEED_VARIABLES = ["CONUN_SEED", RESUME_VARIABLE];
/** Runs each line in a subshell, and answers with a line. The first test keeps it from changing the host's counter. */
const SUBSHELLS = `[ /proc/$$/ns/pid -ef /proc/$$/ns/pid_for_children ] && exit
while read -r script && (eval "$script"; exit 0); do echo; done`;
/** A process of a rootless container could stop the subshell. */
const ANSWER_MS = 10_000;

/** The stage at which a hook runs in the container's namespaces, before its capabilities are dropped. */
export const HOOK_STAGE = "createContainer";

export interface OciHook {
  readonly path: string;
  readonly args: readonly string[];
  readonly env: readonly string[];
}

/**
 * The shell command that makes the next ids follow from the task's seed, so that they differ between tasks and repeat in a check.
 *
 * @param environment The task's variables, as NAME=VALUE.
 */
function seedingCommand(environment: readonly string[]): string {
  const seeds = latestEntries(environment).filter((entry) =>
    SEED_VARIABLES.some((name) => entry.startsWith(`${name}=`)),
  );
  const drawn = createHash("sha256").update(seeds.join()).digest().readUInt32BE();
  const attempts = RANGES.map((range) => `echo ${FIRST_ID + (drawn % range)} >/proc/sys/kernel/ns_last_pid`);
  return `{ ${attempts.join(" || ")}; } 2>/dev/null`;
}

/** Seeds the ids after that of process 1. @param environment The container's variables, as NAME=VALUE. */
export function processIdHook(environment: readonly string[]): OciHook {
  // The test of its parent keeps it from changing the host's counter. A kernel without that file still runs the task.
  const script = `[ $PPID = 1 ] && ${seedingCommand(environment)}; exit 0`;
  // This is the host's shell. Without variables of its own, it could inherit those of the task, such as LD_PRELOAD.
  return { path: "/bin/sh", args: ["sh", "-c", script], env: ["LC_ALL=C"] };
}

/**
 * Seeds the ids of a container's further tasks. Only a process in its namespace can do that, with a capability that the container
 * must not have. So a shell stays outside, whose subshells begin inside and have ended before the task begins.
 */
export class ProcessIdSeeder {
  readonly #shell;
  #hasEnded = false;
  #answer: PromiseWithResolvers<boolean> | undefined;

  /** @param pid That of the container's process 1. */
  constructor(pid: number) {
    const asOwner = isRoot() ? [] : ["--user", "--preserve-credentials"];
    this.#shell = spawn("nsenter", [`--target=${pid}`, ...asOwner, "--pid", "--no-fork", "/bin/sh", "-c", SUBSHELLS], {
      cwd: "/",
      env: { PATH: process.env.PATH },
      detached: true,
      stdio: ["pipe", "pipe", "ignore"],
    });
    this.#shell.on("error", () => this.close()).on("exit", () => this.close());
    this.#shell.stdin.on("error", () => this.close());
    this.#shell.stdout.on("data", () => this.#answer?.resolve(true));
  }

  /** @param environment The next task's variables. @returns False if that task needs a new container. */
  seed(environment: readonly string[]): Promise<boolean> {
    if (this.#hasEnded) return Promise.resolve(false);
    const timer = setTimeout(() => this.close(), ANSWER_MS);
    this.#answer = Promise.withResolvers();
    this.#shell.stdin.write(`${seedingCommand(environment)}\n`);
    return this.#answer.promise.finally(() => clearTimeout(timer));
  }

  /** The shell ends with its input. If it were killed, the container could not end before the host has collected its subshell. */
  close(): void {
    this.#hasEnded = true;
    this.#shell.stdin.destroy();
    this.#answer?.resolve(false);
  }
}
