import type { MarketEvent } from "../../protocol/events.ts";

/** Unix seconds of the stages of an attempt; undefined for those that it has not reached. */
export interface AttemptTimes {
  readonly claimed: number;
  /** The worker must commit by then. */
  readonly deadline: number;
  readonly committed: number | undefined;
  readonly revealed: number | undefined;
  /** When it was paid, released, expired or refuted. */
  readonly ended: number | undefined;
}

/** Limits the block requests for one job on nodes whose logs carry no timestamps. */
const MOST_BLOCKS = 256;

/** One event of each block whose time is to be read: all blocks of a short job, and an even sample of a long one. */
export function sampleBlocks<T extends Pick<MarketEvent, "log">>(events: readonly T[]): readonly T[] {
  const blocks = events.filter(({ log }, at) => log.blockNumber !== events[at - 1]?.log.blockNumber);
  // With a power of two, a job that grows keeps most of its sample, whose times are cached.
  const stride = 2 ** Math.max(0, Math.ceil(Math.log2(blocks.length / MOST_BLOCKS)));
  return blocks.filter((_, at) => at % stride === 0 || at === blocks.length - 1);
}

/**
 * Finds when the events of a job's attempts happened.
 *
 * @param known Unix seconds by block number, including the first and last block. Times between them are interpolated.
 */
export function attemptTimes(
  events: readonly MarketEvent[],
  known: ReadonlyMap<number, number>,
): (batch: bigint, attempt: { slot: number; turn: number; deadline: number }) => AttemptTimes {
  const points = [...known].sort(([a], [b]) => a - b);
  const times = new Map<string, number>();
  /** The newest attempt at each slot: payments and refutations do not name theirs. */
  const turns = new Map<string, number>();
  let next = 0;
  for (const event of events) {
    if (!("slot" in event)) continue;
    const slot = `${event.batch} ${event.slot}`;
    if (event.name === "BatchClaimed") turns.set(slot, event.turn);
    const block = event.log.blockNumber;
    while (next < points.length - 1 && (points[next]?.[0] ?? 0) < block) next++;
    const [[from, start] = [0, 0], [to, end] = [0, 0]] = [points[next - 1], points[next]];
    const time = to <= block ? end : Math.round(start + ((end - start) * (block - from)) / (to - from));
    const stage = /^Assignment(Paid|Released|Expired|Refuted)$/.test(event.name) ? "ended" : event.name;
    times.set(`${slot} ${turns.get(slot)} ${stage}`, time);
  }
  return (batch, { slot, turn, deadline }) => {
    const of = (stage: MarketEvent["name"] | "ended") => times.get(`${batch} ${slot} ${turn} ${stage}`);
    const [claimed = 0, committed, revealed] = [of("BatchClaimed"), of("ResultCommitted"), of("ResultRevealed")];
    return { claimed, deadline, committed, revealed, ended: of("ended") };
  };
}
