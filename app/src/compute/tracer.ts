import type { DisputeSource, StepTrace } from "@conun/sdk/internal";
import type { TraceEnd } from "@conun/vm/internal";
import type { TraceAnswer, TraceQuestion } from "./trace-messages.ts";

type Asked = TraceQuestion extends infer One ? (One extends unknown ? Omit<One, "number" | "trace"> : never) : never;

/**
 * Goes through the steps of tasks beside the page, which stays usable meanwhile and is not slowed down when nobody looks at
 * it: what players of games take as `trace`.
 */
export class Tracer {
  readonly #worker = new Worker(new URL("./trace-worker.ts", import.meta.url), { type: "module", name: "CONUN steps" });
  readonly #waiting = new Map<number, PromiseWithResolvers<TraceAnswer>>();
  #questions = 0;
  #traces = 0;

  constructor() {
    this.#worker.addEventListener("message", ({ data }: MessageEvent<TraceAnswer>) => {
      this.#waiting.get(data.number)?.resolve(data);
      this.#waiting.delete(data.number);
    });
    this.#worker.addEventListener("error", () => this.#fail("The worker that goes through the steps broke."));
  }

  readonly trace: NonNullable<DisputeSource["trace"]> = async ({ program, spec }, { region }, { memoryBytes }) => {
    const trace = ++this.#traces;
    const seen = { replayed: 0, snapshotBytes: 0 };
    const ask = async <T>(asked: Asked): Promise<T> => {
      const { given, failed, replayed, snapshotBytes } = await this.#ask(trace, asked);
      Object.assign(seen, { replayed, snapshotBytes });
      if (failed !== undefined) throw new Error(failed);
      return given as T;
    };
    const { steps, pages, outputBytes } = spec.limits;
    const limits = { steps, pages: Number(pages), outputBytes: Number(outputBytes) };
    await ask({ ask: "open", program, programId: spec.programId, region, limits, memoryBytes });
    return Object.assign(seen, {
      end: () => ask<TraceEnd>({ ask: "end" }),
      statesAt: (asked: readonly number[]) => ask<Uint8Array[]>({ ask: "states", steps: asked }),
      stepProofAt: (step: number) => ask<Uint8Array>({ ask: "proof", step }),
      close: () => void ask({ ask: "close" }).catch(() => undefined),
    }) satisfies StepTrace;
  };

  close(): void {
    this.#worker.terminate();
    this.#fail("Nobody goes through the steps any more.");
  }

  #ask(trace: number, asked: Asked): Promise<TraceAnswer> {
    const number = ++this.#questions;
    const waiting = Promise.withResolvers<TraceAnswer>();
    this.#waiting.set(number, waiting);
    this.#worker.postMessage({ number, trace, ...asked });
    return waiting.promise;
  }

  #fail(why: string): void {
    for (const { reject } of this.#waiting.values()) reject(new Error(why));
    this.#waiting.clear();
  }
}
