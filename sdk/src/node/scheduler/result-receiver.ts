import pLimit from "p-limit";
import type { Client } from "../../client/client.ts";
import { exampleOf, LOG_WARNINGS, type LogWarnings } from "../../logs/warnings.ts";
import type { MapOptions } from "../../requester/options.ts";
import { warn } from "../../requester/request/accept.ts";
import type { TaskResult } from "../../scheduler/messages.ts";
import type { JobCodec, ScheduledResult } from "./job-codec.ts";

export interface ResultReceiverParts {
  readonly client: Client;
  /** From `schedulerOf`. */
  readonly validator: string;
  readonly options: Pick<MapOptions, "onWarning" | "signal">;
  /**
   * Gets each task's result once, unless the task was withdrawn. Several calls may overlap. A result whose `check` is
   * `corrected` replaces an earlier one.
   */
  readonly onResult: (result: ScheduledResult) => Promise<void>;
}

interface Receiving extends Pick<ResultReceiverParts, "options"> {
  readonly codec: JobCodec;
  readonly onResult: (result: ScheduledResult, received: TaskResult) => Promise<void>;
}

const DELIVERIES_AT_ONCE = 8;

/** Turns the outputs of a scheduler's job into results, and hands them out. */
export class ResultReceiver {
  /** Resolves when all results so far are handed out. It never rejects. */
  delivered: Promise<unknown> = Promise.resolve();
  readonly #parts: Receiving;
  readonly #stop: Pick<AbortController, "signal" | "abort">;
  readonly #delivering = pLimit(DELIVERIES_AT_ONCE);
  readonly #warned = new Set<string>();

  /** @param stop It is aborted if a delivery fails. From then on, nothing is handed out. */
  constructor(parts: Receiving, stop: Pick<AbortController, "signal" | "abort">) {
    this.#parts = parts;
    this.#stop = stop;
  }

  /**
   * @param number The task's, as its user knows it. Undefined if nobody wants the result.
   * @returns Rejects unless this result and all before it were handed out.
   */
  async receive(number: number | undefined, received: TaskResult, encoded: Uint8Array): Promise<void> {
    const { signal } = this.#stop;
    const deliver = async (): Promise<void> => {
      if (number === undefined || signal.aborted) return;
      const { result, warnings } = await this.#parts.codec.decodeResult(number, received, encoded);
      if (result.kind === "halted" && result.code === 0) this.#warnOf(number, warnings);
      await this.#parts.onResult(result, received);
    };
    const delivery = this.#delivering(deliver).catch((error: unknown) => this.#stop.abort(error));
    this.delivered = this.delivered.then(() => delivery);
    await this.delivered;
    signal.throwIfAborted();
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
