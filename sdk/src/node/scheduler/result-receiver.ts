import pLimit from "p-limit";
import { abortable } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { hasCode } from "../../errors/has-code.ts";
import { exampleOf, LOG_WARNINGS, type LogWarnings } from "../../logs/warnings.ts";
import type { MapOptions } from "../../requester/options.ts";
import { warn } from "../../requester/request/accept.ts";
import type { ScheduledResult } from "../../scheduler/decode-result.ts";
import type { CheckNotice, TaskResult, TaskStart } from "../../scheduler/messages.ts";
import { type Checking, type CheckTally, NO_CHECKS, requireChecking } from "./check-options.ts";
import { SpotChecks, type SpotChecksParts } from "./spot-checks.ts";

export interface ResultReceiverParts {
  readonly client: Client;
  /** From `schedulerOf`. */
  readonly validator: string;
  readonly options: Pick<MapOptions, "onWarning" | "signal">;
  /** No result is handed out before the promise resolves. */
  readonly check?: Checking | Promise<Checking> | undefined;
  /**
   * Gets each task's result once, unless the task was withdrawn. Several calls may overlap. A result whose `check` is
   * `corrected` replaces the earlier one, if there was one.
   */
  readonly onResult: (result: ScheduledResult) => Promise<void>;
}

interface Receiving extends Omit<SpotChecksParts, "onFailure">, Pick<ResultReceiverParts, "check"> {
  /** Aborts the signal. It is called if a delivery fails, and from then on nothing is handed out. */
  readonly abort: (reason: unknown) => void;
  /** Hears at once that some results stay in doubt. */
  readonly onUnverified?: (error: unknown) => void;
  /** Sees each result after its checks have begun, also if they withhold it. */
  readonly onArrived?: (result: ScheduledResult) => Promise<void> | undefined;
}

const DELIVERIES_AT_ONCE = 8;

/** Turns the outputs of a scheduler's job into results, checks them, and hands them out. */
export class ResultReceiver implements AsyncDisposable {
  readonly #parts: Receiving;
  readonly #delivering = pLimit(DELIVERIES_AT_ONCE);
  readonly #warned = new Set<string>();
  /** Neither rejects. They resolve when all results so far are handed out, and when the checks have all notices. */
  #delivered: Promise<unknown> = Promise.resolve();
  #noted: Promise<unknown> = Promise.resolve();
  #checks: SpotChecks | undefined;

  constructor(parts: Receiving) {
    this.#parts = parts;
  }

  get tally(): CheckTally {
    return this.#checks?.tally ?? NO_CHECKS;
  }

  noteChecks(notice: CheckNotice): void {
    const { abort, check = {}, onUnverified, signal } = this.#parts;
    const onFailure = (error: unknown): void => (hasCode(error, "RESULTS_UNVERIFIED") ? onUnverified : abort)?.(error);
    const note = async (): Promise<void> => {
      if (this.#checks !== undefined) return this.#checks.note(notice);
      const options = await abortable(Promise.resolve(check), signal);
      requireChecking(options);
      this.#checks = new SpotChecks({ ...this.#parts, onFailure }, options, notice);
    };
    this.#noted = this.#noted.then(note).catch(abort);
  }

  /** @param number The task's, as its user knows it. */
  noteStart(number: number, start: TaskStart): void {
    this.#noted = this.#noted.then(() => this.#checks?.noteStart(number, start)).catch(this.#parts.abort);
  }

  /**
   * @param number The task's, as its user knows it. Undefined if nobody wants the result.
   * @returns Rejects unless this result and all before it were handed out, or are withheld by the checks.
   */
  async receive(number: number | undefined, received: TaskResult, encoded: Uint8Array): Promise<void> {
    const { abort, codec, onArrived, signal } = this.#parts;
    const deliver = async (): Promise<void> => {
      await this.#noted;
      if (signal.aborted) return;
      const checks = this.#checks as SpotChecks;
      if (number === undefined) return checks.receive(received.index, undefined);
      const { result, warnings } = await codec.decodeResult(number, received, encoded);
      if (result.kind === "halted" && result.code === 0) this.#warnOf(number, warnings);
      await checks.receive(received.index, [{ number, received, encoded }, result]);
      await onArrived?.(result);
    };
    const delivery = this.#delivering(deliver).catch(abort);
    this.#delivered = this.#delivered.then(() => delivery);
    await this.#delivered;
    signal.throwIfAborted();
  }

  /** Call it after the job's last result. @throws As {@link SpotChecks.finish}; the signal's reason. */
  async finish(): Promise<void> {
    const { signal } = this.#parts;
    await Promise.all([this.#delivered, this.#noted]);
    signal.throwIfAborted();
    await abortable(Promise.resolve(this.#checks?.finish()), signal);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#delivered, this.#noted]);
    await this.#checks?.[Symbol.asyncDispose]();
  }

  #warnOf(number: number, warnings: LogWarnings = {}): void {
    for (const [kind, line] of Object.entries(warnings)) {
      if (!Object.hasOwn(LOG_WARNINGS, kind) || this.#warned.has(kind)) continue;
      this.#warned.add(kind);
      const what = LOG_WARNINGS[kind]?.what;
      warn(this.#parts.options, `task ${number} succeeded, but logged ${what}: "${exampleOf(line)}"`);
    }
  }
}
