import type { Client } from "../../client/client.ts";
import { chainTime } from "../../client/time.ts";
import { mapAtOnce } from "../../concurrent.ts";
import { answered } from "../../errors/revert.ts";
import type { Ending, GameClock, LeafFields } from "../../protocol/dispute.ts";
import type { DisputeEvent } from "../../protocol/events.ts";
import { type Address, type Hex, sameAddress } from "../../protocol/primitives.ts";
import { batchRange } from "../../protocol/spec.ts";
import { getGameClock } from "../actions/resolver.ts";
import { leafFields } from "../game/opening.ts";
import { partSteps, partsOf, ROUNDS } from "../game/rounds.ts";
import { clockEnd } from "../game/words.ts";
import type { DisputeSource } from "../source.ts";
import { type Decision, decisionAt, tracedTask } from "./decision.ts";
import { type GameQuery, type GameRecord, readGame } from "./game-record.ts";

/** One transaction of a game. */
export interface DisputeEntry {
  /** Unix seconds of its block. */
  readonly time: number;
  readonly transaction: Hex;
  readonly block: number;
  readonly from: Address;
  /** Names of the game's events in it. */
  readonly events: readonly DisputeEvent["name"][];
  /** Who said what, one sentence for each event. */
  readonly text: string;
  readonly gasUsed: bigint;
  /** Wei of the chain's own coin. */
  readonly cost: bigint;
}

/** All about one game: who said what, and what decided. */
export interface DisputeExplanation {
  readonly record: GameRecord;
  /** Task in question; undefined for a position beyond the batch's tasks. */
  readonly task: bigint | undefined;
  readonly clock: GameClock;
  /** What it waits for, or how it ended, one sentence. */
  readonly state: string;
  readonly entries: readonly DisputeEntry[];
  /** Gas of all its transactions. */
  readonly gasUsed: bigint;
  /** Steps that are still in question: the first one, and how many. */
  readonly segment: { readonly start: number; readonly steps: number } | undefined;
  /** What the defender says that the task gives, once it was opened. */
  readonly said: LeafFields | undefined;
  /** What the task gives; only with a source. */
  readonly truth: LeafFields | undefined;
  /** The instruction that decided, or has to; only with a source, and once one step is left. */
  readonly decision: Decision | undefined;
}

const READS_AT_ONCE = 8;

/**
 * Explains a game, over or not.
 *
 * @param parameters With a source, the task is computed again: for its true result, and the instruction that decided.
 * @throws ConunError `GAME_UNKNOWN`, `CHAIN_UNAVAILABLE`; what the source throws.
 *
 * @example
 * const { state, decision, entries } = await explainDispute(client, { id, source: storageSource(client, storages) });
 */
export async function explainDispute(
  client: Client,
  parameters: GameQuery & { readonly source?: DisputeSource | undefined },
): Promise<DisputeExplanation> {
  const { source, signal } = parameters;
  const record = await readGame(client, parameters);
  const { game, spec, trail, opened } = record;
  const { firstTask, count } = batchRange(spec, game.batch);
  const task = game.position < BigInt(count) ? firstTask + game.position : undefined;
  const [clock, entries, now] = await Promise.all([
    getGameClock(client, { id: record.id, resolver: record.resolver, signal }),
    entriesOf(client, record, signal),
    chainTime(client, signal),
  ]);
  const { truth, decision } = await judged(record, task, source, signal);
  const { segment, start, round } = trail;
  const steps = round === ROUNDS ? 1 : partSteps(round) * partsOf(round);
  return {
    record,
    task,
    clock,
    state: stateOf(record, clock, now),
    entries,
    gasUsed: entries.reduce((sum, { gasUsed }) => sum + gasUsed, 0n),
    segment: segment && { start, steps },
    said: task === undefined ? undefined : opened?.leaf,
    truth,
    decision,
  };
}

async function judged(
  { game, trail, opened }: GameRecord,
  task: bigint | undefined,
  source: DisputeSource | undefined,
  signal: AbortSignal | undefined,
): Promise<{ truth?: LeafFields; decision?: Decision }> {
  if (source === undefined || task === undefined) return {};
  const material = await source.job(game.jobId, { signal });
  const [stored] = await material.inputs.tasks(Number(task), Number(task) + 1, { signal });
  if (stored === undefined) return {};
  const traced = await tracedTask(material, stored.region);
  const { outcome } = await traced.trace.end({ signal });
  const truth = leafFields({ taskIndex: Number(task), ...outcome });
  const { segment, start, round } = trail;
  if (opened === undefined || segment === undefined || round < ROUNDS) return { truth };
  return { truth, decision: await decisionAt(traced, start, segment, signal) };
}

async function entriesOf(client: Client, { events }: GameRecord, signal?: AbortSignal): Promise<DisputeEntry[]> {
  const hashes = [...new Set(events.map(({ log }) => log.transactionHash))];
  return mapAtOnce(READS_AT_ONCE, hashes, async (transaction): Promise<DisputeEntry> => {
    const own = events.filter(({ log }) => log.transactionHash === transaction);
    const block = own[0]?.log.blockNumber ?? 0;
    const read = Promise.all([client.provider.getTransactionReceipt(transaction), client.provider.getBlock(block)]);
    const [receipt, found] = await answered(read, "Reading the dispute's transactions", signal);
    return {
      time: found?.timestamp ?? 0,
      transaction,
      block,
      from: (receipt?.from ?? "0x") as Address,
      events: own.map(({ name }) => name),
      text: own.map(sentence).join(" "),
      gasUsed: receipt?.gasUsed ?? 0n,
      cost: receipt?.fee ?? 0n,
    };
  });
}

/** What an event of a game says. Pure. */
function sentence(event: DisputeEvent): string {
  switch (event.name) {
    case "PositionChallenged":
      return `${event.challenger} says that position ${event.position} of batch ${event.batch} is wrong.`;
    case "PositionOpened": {
      const { leaf, defender } = event;
      if (BigInt(event.first) === 0n) return `${defender} shows that nothing is there.`;
      const how = leaf.kind === 0 ? `ends with code ${leaf.code}` : `traps with code ${leaf.code}`;
      return `${defender} says that task ${leaf.taskIndex} ${how} after ${leaf.steps} steps, with ${leaf.outputLength} bytes of output, in state ${event.last}.`;
    }
    case "SegmentDivided":
      return `The defender names ${event.midpoints.length} states (round ${event.round + 1}).`;
    case "PartPicked":
      return `The challenger says that part ${event.part} ends in another state (round ${event.round + 1}).`;
    case "GameOver":
      return `${event.winner} wins: ${ENDED[event.ending as Ending] ?? event.ending}.`;
    default:
      return `${event.name}.`;
  }
}

const ENDED: Readonly<Record<Ending, string>> = {
  step: "the one-step proof decided it",
  empty: "nothing belongs at the position, and nothing is there",
  timeout: "the other's clock ran out",
  conceded: "the other side gave up",
  refutedElsewhere: "another dispute overturned the result",
  cancelled: "the resolver is disabled, and what was left went back to the challenger",
};

function stateOf({ over, game }: GameRecord, clock: GameClock, now: number): string {
  if (over !== undefined) {
    const side = sameAddress(over.winner, game.challenger) ? "The challenger" : "The defender";
    return over.ending === "cancelled"
      ? "Cancelled: what was left went back to the challenger."
      : `${side} won: ${ENDED[over.ending as Ending]}.`;
  }
  const until = new Date(clockEnd(clock) * 1000).toISOString();
  if (now > clockEnd(clock)) {
    const late = clock.state === "picking" ? "challenger" : "defender";
    return `The ${late} did not move until ${until}: anybody can end the dispute now, and the other side wins.`;
  }
  const waits = WAITED_FOR[clock.state];
  return waits === undefined ? clock.state : `${waits} ${until}.`;
}

/** What a game waits for, before the time until which it does. */
const WAITED_FOR: Readonly<Partial<Record<GameClock["state"], string>>> = {
  challenged: "The defender has to open the position until",
  dividing: "The defender has to divide the segment until",
  picking: "The challenger has to pick a part until",
  proving: "Anyone can prove the remaining step; the defender loses after",
};
