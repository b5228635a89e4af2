import type { Client } from "../../client/client.ts";
import type { WriteOptions } from "../../client/write.ts";
import { closeDemand, getDemandStatus, timeoutDemand } from "../../dispute/actions/demands.ts";
import { timeoutGame } from "../../dispute/actions/games.ts";
import { getGameClock } from "../../dispute/actions/resolver.ts";
import { getDisputeEvents, readTrail } from "../../dispute/events.ts";
import { clockEnd } from "../../dispute/game/words.ts";
import type { DisputeEvent } from "../../protocol/events.ts";
import type { BlockPace } from "../../protocol/pace.ts";
import { NOBODY } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import { unlessDone } from "./late.ts";

/** Seconds of the chain's time between two looks while nothing that is known can run out. */
const LOOK_SECONDS = 30;
/** Seconds, beside a turn, in which the sides end it themselves, who are paid for that: one transaction is enough. */
const SIDES_FIRST_SECONDS = 8;

type Beginning = DisputeEvent<"PositionChallenged" | "ChunkDemanded">;

/**
 * Ends games and data requests about a job's results whose time is over, where nobody else did: whoever began them may have gone
 * away, and until they are ended their batch is not settled.
 */
export class Overdue {
  readonly #client: Client;
  /** Unix seconds of the chain before which nothing can run out. */
  #notBefore = 0;
  readonly #pace: BlockPace;

  constructor(client: Client, pace: BlockPace) {
    this.#client = client;
    this.#pace = pace;
  }

  /**
   * Throws what sending transactions throws, but for what somebody else ended meanwhile.
   *
   * @param now Unix seconds of the chain.
   * @returns Block from which on the chain tells of it; 0 if there was nothing to end.
   */
  async end({ spec, jobId, postedBlock: fromBlock }: JobState, now: number, options: WriteOptions): Promise<number> {
    const { resolver } = spec;
    const { signal } = options;
    if (resolver === NOBODY || now < this.#notBefore) return 0;
    let last = 0;
    const ends = [now + LOOK_SECONDS];
    for await (const { events } of getDisputeEvents(this.#client, { resolver, jobId, fromBlock, signal })) {
      for (const event of events) {
        if (event.name !== "PositionChallenged" && event.name !== "ChunkDemanded") continue;
        const until = await this.#endOf(event, options, resolver);
        if (until === undefined) continue;
        const due = until + SIDES_FIRST_SECONDS + Math.ceil(this.#pace.turnMs(this.#client.pollingMs) / 1000);
        if (due >= now) {
          ends.push(due + 1);
          continue;
        }
        const block = await unlessDone(this.#client, signal, {
          send: () => this.#finish(event, { spec, ...options }),
          isDone: async () => (await this.#endOf(event, options, resolver)) !== until,
        });
        last = Math.max(last, block);
      }
    }
    this.#notBefore = Math.min(...ends);
    return last;
  }

  /** The last second that it has; undefined if it is over, or waits for nothing. */
  async #endOf(event: Beginning, { signal }: WriteOptions, resolver: `0x${string}`): Promise<number | undefined> {
    const query = { id: event.id, resolver, signal };
    if (event.name === "PositionChallenged") {
      const clock = await getGameClock(this.#client, query);
      return clock.state === "none" || clock.state === "over" ? undefined : clockEnd(clock);
    }
    const { state, until } = await getDemandStatus(this.#client, query);
    return state === "open" || state === "held" ? until : undefined;
  }

  async #finish(event: Beginning, options: WriteOptions & Pick<JobState, "spec">) {
    const { resolver } = options.spec;
    const call = { ...options, resolver };
    if (event.name === "ChunkDemanded") {
      const { state } = await getDemandStatus(this.#client, { id: event.id, resolver, signal: options.signal });
      return (state === "held" ? closeDemand : timeoutDemand)(this.#client, { ...call, asked: event });
    }
    const span = { id: event.id, resolver, fromBlock: event.log.blockNumber, signal: options.signal };
    const { segment } = await readTrail(this.#client, span);
    return timeoutGame(this.#client, { ...call, game: event, segment });
  }
}
