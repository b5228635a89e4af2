import {
  type Address,
  type AssignmentRef,
  answerDemand,
  closeDemand,
  contractEvents,
  describeError,
  EventReader,
  getAssignment,
  getDemandStatus,
  type Hex,
  readContract,
  unlessDone,
} from "@conun/sdk";
import type { Demand, DisputeEvent, DisputeSource } from "@conun/sdk/internal";
import { steadyNow } from "@conun/sdk/internal";
import { lastAttempt } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import type { Shared } from "../service.ts";
import type { Answers, Asked } from "./answers.ts";
import type { Defence } from "./defence.ts";

const FROM = "demands-from";
const RETRY_MS = 5_000;
/** Any number can be open. They are answered as they came, which is how they are due, and each pays for the next. */
const AT_ONCE = 16;

/** A resolver's data requests that may still wait for us, and where reading stands. */
interface Inbox {
  readonly reader: EventReader<DisputeEvent>;
  readonly open: Map<Hex, DisputeEvent<"ChunkDemanded">>;
}

/** Answers data requests for chunks of results that this worker answers for. Their gas is paid, and silence costs S. */
export class Answerer extends Component<
  Pick<Shared, "client" | "clock" | "follower" | "log" | "market" | "notes" | "resolvers" | "signal" | "wake"> & {
    readonly source: DisputeSource;
    readonly defence: Defence;
    readonly answers: Answers;
  }
> {
  readonly #answering = new Set<Hex>();
  readonly #notBefore = new Map<Hex, number>();
  /** Data requests that wait for us no more, with the block at which that was seen, until that is deep. */
  readonly #overAt = new Map<Hex, number>();
  /** Data requests that were answered, with the time until which they may be followed up. */
  readonly #held = new Map<Hex, number>();
  readonly #inboxes = new Map<Address, Inbox>();
  #block = -1;
  #looking: Promise<void> | undefined;
  #answered = 0;
  /** Whether the last look left some for later. */
  #isFull = false;

  /** Data requests that were answered since the start. */
  get answered(): number {
    return this.#answered;
  }

  /** Whether data requests were left for later, and there is room for them now. */
  get isBehind(): boolean {
    return this.#isFull && this.#answering.size < AT_ONCE;
  }

  /** Whether a data request about a result waits for us. */
  isAsked({ jobId, batch, slot }: AssignmentRef): boolean {
    return this.#waiting.some((one) => one.jobId === jobId && one.batch === batch && one.slot === slot);
  }

  get #waiting(): Asked[] {
    const open = [...this.#inboxes.values()].flatMap((inbox) => [...inbox.open.values()]);
    return open.filter(({ id }) => !this.#overAt.has(id));
  }

  /** Has the next round look, although no block is new. */
  takeUp(): void {
    this.#block = -1;
  }

  /** Looks for data requests, once a block that was read, and answers those that are ours. */
  round(): void {
    const { clock, follower, log, signal } = this.parts;
    const { block } = follower.state;
    const isFree = [...this.#held].some(([id, until]) => clock.mined() > until && !this.#answering.has(id));
    const isDue = this.#isFull || this.#notBefore.size > 0 || isFree;
    if (this.#looking !== undefined || (block === this.#block && !isDue)) return;
    this.#looking = this.#look()
      .then(() => {
        this.#block = block;
      })
      .catch((error) => {
        if (!signal.aborted) log.warn({ error: describeError(error) }, "data requests cannot be read; trying again");
      })
      .finally(() => {
        this.#looking = undefined;
      });
  }

  async #look(): Promise<void> {
    const { client, notes, resolvers, signal } = this.parts;
    const hurries = this.#isFull;
    this.#isFull = false;
    for (const resolver of resolvers) {
      const key = `${FROM}/${resolver.toLowerCase()}`;
      const fromBlock = notes.get<number>(key)?.value;
      const { reader, open } = this.#inboxOf(resolver, fromBlock);
      // The follower's look at the newest block is good enough.
      for await (const { events, rewoundTo = Infinity } of reader.read(signal, { maxAgeMs: 60 * client.pollingMs })) {
        for (const [id, { log }] of open) if (log.blockNumber > rewoundTo) this.#drop(open, id);
        // What ended them may be among what is taken back.
        for (const [id, block] of this.#overAt) if (block > rewoundTo) this.#overAt.delete(id);
        if (rewoundTo < Infinity) this.#held.clear();
        for (const event of events) if (event.name === "ChunkDemanded") open.set(event.id, event);
      }
      let next = reader.unsureFrom;
      for (const [id, asked] of open) {
        const overAt = this.#overAt.get(id);
        if (overAt !== undefined && overAt < reader.unsureFrom) this.#drop(open, id);
        else next = Math.min(next, asked.log.blockNumber);
        // No stake depends on those, and asking about each before every few answers would take longer and longer.
        if (hurries && this.#held.has(id)) continue;
        if (overAt === undefined && !(await this.#consider(id, asked, resolver)))
          this.#overAt.set(id, reader.cursor?.block ?? 0);
      }
      if (next !== fromBlock) notes.set(key, next);
    }
  }

  #drop(open: Inbox["open"], id: Hex): void {
    for (const known of [open, this.#overAt]) known.delete(id);
    this.#forget(id);
  }

  #inboxOf(address: Address, fromBlock: number | undefined): Inbox {
    const { client } = this.parts;
    const source = contractEvents(client, { contract: "disputeGame", address });
    const inbox = this.#inboxes.get(address) ?? {
      reader: new EventReader(client, source, { fromBlock }),
      open: new Map(),
    };
    this.#inboxes.set(address, inbox);
    return inbox;
  }

  /** Whether a data request still waits for us: for an answer, or for the end of the time in which it may be followed up. */
  async #consider(id: Hex, asked: DisputeEvent<"ChunkDemanded">, resolver: Address): Promise<boolean> {
    const { client, clock, follower, log, signal } = this.parts;
    if (this.#answering.has(id)) return true;
    this.#isFull ||= this.#answering.size >= AT_ONCE;
    if (this.#isFull) return true;
    const contract = { contract: "disputeGame", address: resolver } as const;
    const { state, until } = await readContract(client, contract, "demandStatus", [id], { signal });
    this.#held.delete(id);
    // A node that lags does not know it yet.
    if (state === "none" && !this.parts.market.isDeep(asked.log.blockNumber)) return true;
    if ((state !== "open" && state !== "held") || !(await this.#isOurs(asked))) return this.#forget(id);
    if (state === "open" && follower.state.blockTime > Number(until)) {
      const ended = new Date(Number(until) * 1000).toISOString();
      log.error(
        { ...placeOf(asked), ended },
        "a data request was not answered in time: anyone can have the result overturned",
      );
      return this.#forget(id);
    }
    if (state === "held") this.#held.set(id, Number(until));
    if (state === "held" && clock.mined() <= Number(until)) return true;
    if ((this.#notBefore.get(id) ?? 0) > steadyNow()) return true;
    this.#answering.add(id);
    const doing = state === "open" ? this.#answer(asked, resolver) : this.#close(id, asked, resolver);
    void doing
      .catch((error) => {
        this.#notBefore.set(id, steadyNow() + RETRY_MS);
        if (!signal.aborted) log.warn({ ...placeOf(asked), error: describeError(error) }, "retrying a data request");
      })
      .finally(() => {
        this.#answering.delete(id);
        if (this.#isFull) this.parts.wake();
      });
    return true;
  }

  /** A data request needs no answer any more. */
  #forget(id: Hex): false {
    this.parts.answers.forget(id);
    for (const known of [this.#held, this.#notBefore]) known.delete(id);
    return false;
  }

  async #isOurs({ jobId, batch, slot, turn }: Demand): Promise<boolean> {
    const { client, defence, market, signal } = this.parts;
    const known = market.job(jobId)?.batches.get(batch);
    const seen = known && lastAttempt(known, slot);
    if (seen?.turn === turn && seen.status === "revealed") return defence.covers(seen);
    // Whoever asks right after a reveal may be ahead of the view: only the chain can say that a result is not there.
    const { allotmentId, turn: now, status } = await getAssignment(client, { jobId, batch, slot, signal });
    if (now !== turn || status !== "revealed") return false;
    const holder = ["allotmentOwner", "allotmentOperator"] as const;
    const [owner, operator] = await Promise.all(
      holder.map((name) => readContract(client, "registry", name, [allotmentId], { signal })),
    );
    return defence.covers({ owner: owner as Address, operator: operator as Address });
  }

  async #answer(asked: Asked, resolver: Address): Promise<void> {
    const { answers, client, log, signal, source } = this.parts;
    const material = await source.job(asked.jobId, { signal });
    const answer = await answers.to(asked, material, () => this.#waiting);
    const { receipt } = await answerDemand(client, { asked, spec: material.spec, answer, resolver, signal });
    this.#answered++;
    this.#forget(asked.id);
    log.info({ ...placeOf(asked), tx: receipt.hash }, "answered a data request");
  }

  /** Payment waits for whoever asked and may follow an answer up, and no longer. */
  async #close(id: Hex, asked: Demand, resolver: Address): Promise<void> {
    const { client, log, signal, source } = this.parts;
    const { spec } = await source.job(asked.jobId, { signal });
    await unlessDone(client, signal, {
      send: () => closeDemand(client, { asked, spec, resolver, signal }),
      isDone: async () => (await getDemandStatus(client, { id, resolver, signal })).state !== "held",
    });
    log.info(placeOf(asked), "ended the wait for a data request that was answered");
  }
}

function placeOf({ jobId, batch, slot, kind, position, index }: Demand): Readonly<Record<string, unknown>> {
  return { job: jobId, batch: `${batch}`, slot, kind, position: `${position}`, chunk: index };
}
