import { sleep } from "../../abort.ts";
import { backoffDelay } from "../../backoff.ts";
import type { Client } from "../../client/client.ts";
import { failure } from "../../errors/failure.ts";
import type { Hex } from "../../protocol/primitives.ts";
import { connectRpc } from "../../rpc/provider.ts";
import { readTrail } from "../events.ts";
import type { Trail } from "../game/follow.ts";
import type { Need } from "../game/play.ts";
import { clockEnd } from "../game/words.ts";
import { type DisputeReader, fits, type Seat, type Sight } from "./dispute-reader.ts";
import type { GameKnowledge } from "./knowledge.ts";
import type { PlayerContext } from "./player-types.ts";

interface Sources {
  readonly knowledge: GameKnowledge;
  readonly reader: DisputeReader;
  readonly fallbacks: FallbackRpcs;
}

/** Something that is being found out. */
interface Running {
  /** When its game's clock is over, in Unix seconds. */
  readonly due: number;
  /** Has it give way; what was replayed is kept. */
  readonly stop: AbortController;
}

const LONGEST_PAUSE_MS = 30_000;

/** Finds out what games need, beside the moves of others: what is due first comes first, a few at a time. */
export class TraceProvider {
  readonly #context: PlayerContext;
  readonly #sources: Sources;
  /** Milliseconds before something that failed is tried again; doubled each time. */
  readonly #pauseMs: number;
  readonly #atOnce: number;
  readonly #running = new Map<Hex, Running>();
  readonly #failures = new Map<Hex, number>();
  /** Segments whose events did not fit once, by game. */
  readonly #unfit = new Map<Hex, Hex>();

  constructor(context: PlayerContext, sources: Sources, atOnce: number) {
    this.#atOnce = atOnce;
    this.#context = context;
    this.#sources = sources;
    this.#pauseMs = Math.max(100, context.client.pollingMs);
  }

  /** Begins with what can be begun now; the rest is asked for again. */
  provide(needs: readonly Need[], { games }: Sight, signal: AbortSignal): void {
    const end = ({ game }: Need): number => clockEnd((games.get(game) as Seat).view.clock);
    for (const need of [...needs].sort((a, b) => end(a) - end(b))) {
      const { game: id } = need;
      if (this.#running.has(id)) continue;
      const due = end(need);
      if (this.#running.size >= this.#atOnce) {
        this.#makeRoom(due);
        return;
      }
      const stop = new AbortController();
      this.#running.set(id, { due, stop });
      void this.#one(need, games.get(id) as Seat, AbortSignal.any([signal, stop.signal]));
    }
  }

  /** What is due last gives way to something that is due before it. */
  #makeRoom(due: number): void {
    const last = [...this.#running.values()].reduce((a, b) => (b.due > a.due ? b : a));
    if (last.due > due) last.stop.abort();
  }

  async #one(need: Need, seat: Seat, signal: AbortSignal): Promise<void> {
    const { view } = seat;
    const { tell, rouse } = this.#context;
    try {
      await this.#find(need, seat, signal);
      this.#failures.delete(view.id);
    } catch (thrown) {
      if (!signal.aborted) {
        const failures = (this.#failures.get(view.id) ?? 0) + 1;
        this.#failures.set(view.id, failures);
        const error = thrown instanceof Error ? thrown : new Error(String(thrown));
        tell({ type: "trouble", doing: `finding out the ${need.kind} of dispute ${view.id}`, error });
        await sleep(backoffDelay(failures, this.#pauseMs, LONGEST_PAUSE_MS), signal).catch(() => undefined);
      }
    }
    this.#running.delete(view.id);
    rouse();
  }

  async #find(need: Need, { view, result, block }: Seat, signal: AbortSignal): Promise<void> {
    const { knowledge, reader, fallbacks } = this.#sources;
    if (need.kind !== "events") {
      const { steps, seconds } = await knowledge.learn(view, need, result, { signal });
      if (steps > 0) this.#context.tell({ type: "replay", game: view.id, steps, seconds });
      return;
    }
    // Clock and events may be of two moments: the next look tells.
    if (this.#unfit.get(view.id) !== view.segmentHash) {
      this.#unfit.set(view.id, view.segmentHash);
      return sleep(this.#pauseMs, signal);
    }
    const trail = await fallbacks.trail(view.id, block, (one) => fits(one, view.clock, view.segmentHash));
    if (trail === undefined) throw failure("CHAIN_UNAVAILABLE", `No node has the events of dispute ${view.id}.`);
    reader.offer(view.id, trail);
  }
}

/** Other ways to the chain: for events that do not fit what the contract stores (rule G1). */
export class FallbackRpcs {
  readonly #context: PlayerContext;
  readonly #given: readonly Client[];
  #own: Promise<readonly Client[]> | undefined;

  constructor(context: PlayerContext, given: readonly Client[] = []) {
    this.#context = context;
    this.#given = given;
  }

  /** The trail of a game, from the first node whose events fit. */
  async trail(id: Hex, fromBlock: number, fits: (trail: Trail) => boolean): Promise<Trail | undefined> {
    this.#own ??= this.#connect();
    for (const client of [...this.#given, ...(await this.#own)]) {
      const trail = await readTrail(client, { resolver: this.#context.resolver, id, fromBlock }).catch(() => undefined);
      if (trail !== undefined && fits(trail)) return trail;
    }
    return undefined;
  }

  async close(): Promise<void> {
    for (const { provider, rpc } of (await this.#own) ?? []) {
      rpc?.close();
      provider.destroy();
    }
    this.#own = undefined;
  }

  /** Each RPC address of the client by itself; the client goes on with the one in use. */
  async #connect(): Promise<readonly Client[]> {
    const { client } = this.#context;
    const urls = client.rpc?.health().map(({ url }) => url) ?? [];
    if (urls.length < 2) return [];
    const connected = await Promise.allSettled(urls.map((url) => connectRpc(url, { rounds: 1 })));
    return connected.flatMap((one) =>
      one.status === "fulfilled" && one.value.chainId === client.chainId
        ? [{ ...client, provider: one.value.provider, rpc: one.value.rpc }]
        : [],
    );
  }
}
