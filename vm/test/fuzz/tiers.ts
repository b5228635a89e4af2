import { type ChildProcess, fork } from "node:child_process";
import { fileURLToPath } from "node:url";
import type { Ending } from "./result.ts";

/** Else the engine collects garbage after every second module, because each has memories of its own. */
export const LESS_GARBAGE_COLLECTION = [
  "--external-memory-accounted-in-global-limit",
  "--initial-old-space-size=1024",
] as const;

const CHILD = fileURLToPath(new URL("tier-child.ts", import.meta.url));

/** A module that was sent, and who waits for its ending. */
interface Question {
  readonly pinned: Uint8Array;
  readonly resolve: (ending: Ending) => void;
  readonly reject: (error: Error) => void;
}

/** A process whose engine compiles with one tier only. */
export class Tier {
  readonly name: string;
  private readonly flag: string;
  private child: ChildProcess | undefined;
  /** In the order in which they are answered. */
  private questions: Question[] = [];

  constructor(name: string, flag: string) {
    this.name = name;
    this.flag = flag;
  }

  /** Runs a pinned module there, after those that were asked for before. */
  run(pinned: Uint8Array): Promise<Ending> {
    return new Promise((resolve, reject) => {
      this.child ??= this.start();
      this.questions.push({ pinned, resolve, reject });
      this.child.send(pinned, () => undefined); // of one that has ended, its exit tells
    });
  }

  private start(): ChildProcess {
    const child = fork(CHILD, [], {
      execArgv: ["--conditions=conun-source", ...LESS_GARBAGE_COLLECTION, this.flag],
      serialization: "advanced",
      stdio: ["ignore", "ignore", "inherit", "ipc"],
    });
    child.on("message", (ending) => this.questions.shift()?.resolve(ending as Ending));
    child.once("exit", (code, signal) => {
      // The module that it was running is to blame; the others are asked for again.
      const [blamed, ...others] = this.questions;
      this.questions = [];
      this.child = undefined;
      blamed?.reject(new Error(`the ${this.name} process ended (${signal ?? code})`));
      for (const { pinned, resolve, reject } of others) this.run(pinned).then(resolve, reject);
    });
    return child;
  }

  stop(): void {
    this.child?.removeAllListeners("exit");
    this.child?.kill();
    this.child = undefined;
  }
}

export const newTiers = (): Tier[] => [new Tier("liftoff", "--liftoff-only"), new Tier("turbofan", "--no-liftoff")];
