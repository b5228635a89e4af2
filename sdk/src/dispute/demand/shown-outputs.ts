import { chunkCount, concat } from "@conun/vm/internal";
import type { AssignmentRef } from "../../protocol/dispute.ts";
import type { DisputeEvent } from "../../protocol/events.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type Address, type Hex, sameAddress } from "../../protocol/primitives.ts";
import { batchRange } from "../../protocol/spec.ts";
import type { TaskResult } from "../../storage/codec/outputs-bundle.ts";
import { resultLeafOf } from "../game/opening.ts";
import { keyOf } from "../game/words.ts";
import type { Demand } from "./demand.ts";
import { checkAnswer, type RevealedRoot } from "./demand-check.ts";

/** A data request for an output, as its events tell it. */
export interface Requested {
  readonly id: Hex;
  readonly demand: Demand;
  /** Made by the account that asks. */
  readonly own: boolean;
  /** Wei that were put down for it. */
  readonly payment: bigint;
  readonly state: "open" | "shown" | "held" | "over";
  /** Unix seconds: for the answer, or for going on from it. */
  readonly until: number;
  /** Wei that its answer was paid. */
  readonly paid: bigint;
}

/** Chunks of one output that follow each other. */
export interface Run {
  readonly position: bigint;
  readonly first: number;
  readonly count: number;
}

interface Output {
  readonly result: Omit<TaskResult, "output">;
  /** How many chunks it has. */
  readonly count: number;
  readonly chunks: Map<number, Uint8Array>;
}

/** What data requests, of anybody, have shown of the outputs of one result, and what is still lacking. */
export class ShownOutputs {
  readonly #result: AssignmentRef & RevealedRoot & { readonly spec: JobSpec };
  readonly #me: Address;
  /** Those that concern the result. */
  #events: DisputeEvent[] = [];
  readonly #requests = new Map<Hex, Requested>();
  readonly #outputs = new Map<number, Output>();

  constructor(result: AssignmentRef & RevealedRoot & { readonly spec: JobSpec }, me: Address) {
    this.#result = result;
    this.#me = me;
  }

  get requests(): readonly Requested[] {
    return [...this.#requests.values()];
  }

  /** Takes in the next event of the resolver. One that it has had already changes nothing. */
  take(event: DisputeEvent): void {
    if (event.name === "ChunkDemanded") {
      const { id, previous, kind, demander, payment, answerBy: until } = event;
      this.#end(previous);
      if (kind !== "output" || keyOf(event) !== keyOf(this.#result) || this.#requests.has(id)) return;
      this.#events.push(event);
      const own = sameAddress(demander, this.#me);
      this.#requests.set(id, { id, demand: event, own, payment, state: "open", until, paid: 0n });
    } else if ("id" in event && this.#requests.has(event.id)) {
      this.#events.push(event);
      if (event.name === "ChunkShown") this.#show(event);
      else this.#end(event.id);
    }
  }

  /** Forgets the data requests after a block that the chain took back. Bytes that were shown stay true. */
  rewind(block: number): void {
    const kept = this.#events.filter(({ log }) => log.blockNumber <= block);
    this.#events = [];
    this.#requests.clear();
    for (const event of kept) this.take(event);
  }

  /** The results of the batch's tasks, once all of them were shown. */
  get results(): TaskResult[] | undefined {
    const outputs = this.#positions.flatMap((position) => this.#outputs.get(position) ?? []);
    const whole = outputs.filter(({ chunks, count }) => chunks.size === count);
    if (whole.length < this.#positions.length) return undefined;
    return outputs.map(({ result, chunks, count }) => ({
      ...result,
      output: concat(Array.from({ length: count }, (_, index) => chunks.get(index) as Uint8Array)),
    }));
  }

  /** Positions of which no answer has told the length, and about which the account has nothing open. */
  get unknown(): bigint[] {
    const open = this.requests.filter(({ own, state }) => own && state === "open");
    const asked = new Set(open.map(({ demand }) => Number(demand.position)));
    return this.#positions.filter((position) => !this.#outputs.has(position) && !asked.has(position)).map(BigInt);
  }

  /** Chunks of outputs whose length is known that nobody has asked for, in runs of at most `most`. */
  unasked(most: number): Run[] {
    const asked = new Set(this.requests.map(({ demand }) => `${demand.position}/${demand.index}`));
    const runs: Run[] = [];
    for (const [position, { count }] of this.#outputs) {
      let first = 0;
      for (let index = 0; index <= count; index++) {
        const isGap = index === count || asked.has(`${position}/${index}`);
        if (!isGap && index - first < most) continue;
        if (index > first) runs.push({ position: BigInt(position), first, count: index - first });
        first = isGap ? index + 1 : index;
      }
    }
    return runs;
  }

  get #positions(): number[] {
    return [...Array(batchRange(this.#result.spec, this.#result.batch).count).keys()];
  }

  #show({ id, shown, held, until, payment: paid }: DisputeEvent<"ChunkShown">): void {
    const request = this.#requests.get(id);
    if (request?.state !== "open") return;
    this.#requests.set(id, { ...request, state: held ? "held" : "shown", until, paid });
    const chunk = checkAnswer(request.demand, this.#result.spec, this.#result, shown);
    if (chunk?.kind !== "chunk") return;
    const { kind, code, steps } = resultLeafOf(shown.leaf);
    const count = chunk.length === 0 ? 0 : chunkCount(chunk.length);
    const { position, index } = request.demand;
    const output = this.#outputs.get(Number(position)) ?? { result: { kind, code, steps }, count, chunks: new Map() };
    if (index < count) output.chunks.set(index, chunk.data);
    this.#outputs.set(Number(position), output);
  }

  #end(id: Hex): void {
    const request = this.#requests.get(id);
    if (request !== undefined) this.#requests.set(id, { ...request, state: "over" });
  }
}
