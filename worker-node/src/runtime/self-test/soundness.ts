import { describeError } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import type { Logger } from "pino";
import { Component } from "../../component.ts";
import { workerError } from "../../errors.ts";
import type { Standstill } from "../../idle/gate.ts";
import type { Hold } from "../../idle/rules.ts";
import { type Execute, isSame, taskText } from "../execute.ts";
import { type Fault, faultHold, REPAIR, readFault, SELF_TEST, writeFault } from "./fault.ts";

interface SoundnessParts {
  /** Whether the machine gets the known answer right. */
  readonly passes: () => Promise<boolean>;
  readonly dataDir: string;
  readonly log: Pick<Logger, "error" | "info" | "warn">;
  readonly signal: AbortSignal;
  readonly wake: () => void;
  /** Steady time. */
  readonly clock?: () => number;
}

/** A test holds for so long. */
const TEST_MS = 10_000;

/** Knows whether this machine computes rightly. One that was wrong once is not believed until its owner says that it is repaired. */
export class Soundness extends Component<SoundnessParts> {
  #fault: Fault | undefined = readFault(this.parts.dataDir);
  #isWritten = this.#fault !== undefined;
  #testing: Promise<void> | undefined;
  #testedAt = Number.NEGATIVE_INFINITY;

  /** Undefined while nothing is wrong. */
  get hold(): Hold | undefined {
    return this.#fault && faultHold(this.#fault);
  }

  /** The first test; nothing waits for it but tasks. */
  start(): void {
    if (this.#fault === undefined) void this.#test();
    else this.#tell(this.#fault);
  }

  /** Resolves when no test is under way. @throws WorkerError `HOST_FAILURE` if this machine is not believed. */
  async require(): Promise<void> {
    await this.#testing;
    this.requireNoFault();
  }

  /** The same after a new test, unless the last one is recent. */
  async confirm(): Promise<void> {
    if (this.#fault === undefined && this.#now >= this.#testedAt + TEST_MS) await this.#test();
    await this.require();
  }

  /** @param task What it was wrong about, in words. */
  fail(task: string): void {
    if (this.#fault !== undefined) return;
    this.#fault = { at: Date.now(), task };
    this.#isWritten = false;
    this.#tell(this.#fault);
    this.look();
    this.parts.wake();
  }

  /** Keeps a fault over restarts, and notices when the owner has cleared it. */
  look(): void {
    const { dataDir, log } = this.parts;
    if (this.#fault === undefined) return;
    if (!this.#isWritten) {
      try {
        writeFault(dataDir, this.#fault);
        this.#isWritten = true;
      } catch {
        // The disk is full: the next look tries again.
      }
    } else if (readFault(dataDir) === undefined) {
      this.#fault = undefined;
      log.info("this machine was marked as repaired: running the self-test");
      void this.#test();
    }
  }

  /** Runs those tasks twice that are marked for it. */
  repeating(execute: Execute): Execute {
    return async (task, signal) => {
      const outcome = await execute(task, signal);
      if (!task.twice) return outcome;
      const { group: _, ...alone } = task;
      if (!isSame(outcome, await execute(alone, signal))) this.fail(taskText(task));
      this.requireNoFault();
      return outcome;
    };
  }

  /** A gate that is closed from the moment in which this machine is found wrong. */
  before(gate: Standstill): Standstill {
    const self = this;
    return {
      get hold() {
        return self.hold ?? gate.hold;
      },
      get standsMs() {
        return self.#fault === undefined ? gate.standsMs : Math.max(0, Date.now() - self.#fault.at);
      },
      get heldMs() {
        return gate.heldMs;
      },
    };
  }

  #test(): Promise<void> {
    const { log, passes, signal } = this.parts;
    this.#testing ??= passes()
      .then((isRight) => (isRight ? undefined : this.fail(SELF_TEST)))
      .catch((error: unknown) => {
        if (!signal.aborted) log.warn({ error: describeError(error) }, "this machine could not test itself");
      })
      .finally(() => {
        this.#testedAt = this.#now;
        this.#testing = undefined;
      });
    return this.#testing;
  }

  /** Does not wait for a test. @throws WorkerError `HOST_FAILURE` if this machine is known to compute wrongly. */
  requireNoFault(): void {
    const { hold } = this;
    if (hold !== undefined) throw workerError("HOST_FAILURE", `${hold.text}.`);
  }

  #tell({ task }: Fault): void {
    const message = "this machine computed a wrong result: it takes nothing new, and releases its batches";
    this.parts.log.error({ task, hint: REPAIR }, message);
  }

  get #now(): number {
    return (this.parts.clock ?? steadyNow)();
  }
}
