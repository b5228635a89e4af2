import { trapName } from "@conun/vm/internal";
import pLimit from "p-limit";
import { isLost, undelivered } from "../../files/stored-output.ts";
import { exampleOf, LOG_WARNINGS, type LogWarnings } from "../../logs/warnings.ts";
import type { MapOptions } from "../../requester/options.ts";
import { withDetails } from "../../requester/pools/details.ts";
import { warn } from "../../requester/request/accept.ts";
import type { StreamResult } from "../../requester/streams/types.ts";
import type { TaskResult } from "../../scheduler/messages.ts";
import { Payloads } from "../../scheduler/payloads.ts";
import { httpStorage } from "../../storage/http/http-storage.ts";
import type { Storage } from "../../storage/storage.ts";

export interface ScheduledResult extends StreamResult {
  /** The name of the machine that has computed it. */
  readonly machine: string;
  /** The thread-microseconds that it has cost. */
  readonly micros: number;
}

export interface ResultReceiverParts {
  /** From `schedulerOf`. */
  readonly validator: string;
  readonly options: Pick<MapOptions, "onWarning" | "signal">;
  /** Gets each task's result once, unless the task was withdrawn. Several calls may overlap. */
  readonly onResult: (result: ScheduledResult) => Promise<void>;
}

const DELIVERIES_AT_ONCE = 8;
/** A scheduler's machines are trusted to keep to each task's own disk limit. */
const TRAITS = { isDeterministic: false, diskBytes: Number.POSITIVE_INFINITY } as const;

/** Turns the outputs of a scheduler's job into results, and hands them out. */
export class ResultReceiver {
  readonly storage: Storage;
  readonly payloads: Payloads;
  /** Resolves when all results so far are handed out. It never rejects. */
  delivered: Promise<unknown> = Promise.resolve();
  readonly #parts: ResultReceiverParts;
  readonly #stop: Pick<AbortController, "signal" | "abort">;
  readonly #delivering = pLimit(DELIVERIES_AT_ONCE);
  readonly #warned = new Set<string>();

  /** @param stop It is aborted if a delivery fails. From then on, nothing is handed out. */
  constructor(parts: ResultReceiverParts, stop: Pick<AbortController, "signal" | "abort">) {
    this.#parts = parts;
    this.#stop = stop;
    this.storage = httpStorage({ url: `${parts.validator}/storage` });
    this.payloads = new Payloads(this.storage);
  }

  /**
   * @param number The task's, as its user knows it. Undefined if nobody wants the result.
   * @returns Rejects unless this result and all before it were handed out.
   */
  async receive(number: number | undefined, result: TaskResult, encoded: Uint8Array): Promise<void> {
    const { signal } = this.#stop;
    const deliver = async (): Promise<void> => {
      if (number !== undefined && !signal.aborted)
        await this.#parts.onResult(await this.#decode(number, result, encoded));
    };
    const delivery = this.#delivering(deliver).catch((error: unknown) => this.#stop.abort(error));
    this.delivered = this.delivered.then(() => delivery);
    await this.delivered;
    signal.throwIfAborted();
  }

  async #decode(index: number, { code, machine, micros }: TaskResult, encoded: Uint8Array): Promise<ScheduledResult> {
    const resultWith = (kind: StreamResult["kind"], steps: number, output: Uint8Array): ScheduledResult => {
      const ending = { kind, code, trap: kind === "trapped" ? trapName(code) : undefined, steps: BigInt(steps) };
      const text = (): string => new TextDecoder().decode(output);
      return { index, ...ending, output, text, check: "unchecked", machine, micros };
    };
    try {
      const { head, bytes } = await this.payloads.decode("result", encoded, this.#stop.signal);
      const source = { storage: this.storage, providers: [`${this.#parts.validator}/storage`] };
      const result = withDetails(resultWith(head.kind, head.steps, bytes), TRAITS, source);
      if (result.kind === "halted" && result.code === 0) this.#warnOf(index, head.warnings);
      return result;
    } catch (error) {
      if (!isLost(error)) throw error;
      return undelivered(resultWith("trapped", 0, new Uint8Array(0)));
    }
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
