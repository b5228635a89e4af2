import { mapAtOnce } from "../../concurrent.ts";
import type { MarketEvent } from "../../protocol/events.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import type { AssignmentStatus, BatchStatus } from "../../protocol/market.ts";
import type { BatchState, JobState } from "../../protocol/state.ts";
import type { ChainSource } from "../chain/source.ts";
import type { Question } from "../chronicle.ts";
import { attemptId, newest } from "../ids.ts";
import { type Described, ownName } from "../subgraph/manifest.ts";
import { SubgraphUnusable } from "../subgraph/post.ts";
import { type Mark, type SubgraphSource, spelled, unlessRefused } from "../subgraph/source.ts";
import { type AttemptTimes, attemptTimes, sampleBlocks } from "./attempt-times.ts";

export type { AttemptTimes };

/** One attempt of one computer at a batch, from its claim to its end. */
export interface Attempt {
  readonly slot: number;
  readonly owner: string;
  readonly status: AssignmentStatus;
  /** Wei that it was paid. */
  readonly earned: bigint;
  /** Read from the chain, those of a job with events in more than 256 blocks are interpolated. */
  readonly times: AttemptTimes;
}

/** A batch that somebody has touched. */
export interface Batch {
  readonly status: BatchStatus;
  /** Slot after slot, those of each the oldest first. */
  readonly attempts: readonly Attempt[];
}

/** Somebody said that a result of the job is wrong. */
export interface JobDispute {
  readonly id: string;
  readonly batch: number;
  /** Unix seconds. */
  readonly time: number;
  readonly challenger: string;
  /** Whether the one who doubted was right; undefined while it is open, or where it came to nothing. */
  readonly wasRight: boolean | undefined;
  readonly isOpen: boolean;
}

/** Wei of CON of a job's budget, and what became of it. */
export interface Budget {
  readonly funded: bigint;
  readonly spent: bigint;
  readonly reserved: bigint;
  readonly refunded: bigint;
}

/** A job with all its batches. */
export interface JobView {
  readonly id: string;
  readonly requester: string;
  /** What its manifest says, as far as that is known. */
  readonly name: string | undefined;
  /** Unix seconds. */
  readonly postedAt: number;
  readonly postedBlock: number;
  readonly tasks: number;
  /** Tasks of a batch; the last one may be shorter. */
  readonly batchSize: number;
  /** Equal results that are asked for. */
  readonly replicas: number;
  readonly isProvable: boolean;
  /** The pool whose members alone may claim it; absent if anybody may. */
  readonly pool?: number;
  /** Wei for 10^9 steps, at most. */
  readonly stepPrice: bigint;
  /** Unix seconds after which nobody begins anything any more. */
  readonly deadline: number;
  readonly isClosed: boolean;
  /** Whether it was closed before its deadline, which only its requester can do. */
  readonly isStopped: boolean;
  readonly budget: Budget;
  readonly batches: ReadonlyMap<number, Batch>;
  /** Batch of the newest result that is shown and not paid yet. */
  readonly lastShown: number | undefined;
  /** The newest first. */
  readonly disputes: readonly JobDispute[];
}

const MOST_DISPUTES = 50;
const MOST_ATTEMPTS = 100;

/** How a game stands, in the words of either source. */
const verdictOf = (challenger: string, state: string, ending: string | undefined, winner: string | undefined) => ({
  challenger: challenger.toLowerCase(),
  isOpen: state !== "over",
  wasRight: winner === undefined || ending === "cancelled" ? undefined : winner === challenger,
});

/**
 * One job; undefined if there is none. Asked again, the same question reads only what has changed, and gives the same
 * object where nothing has. Of a job that the subgraph has not got yet the chain is asked.
 */
export function job(jobId: string): Question<JobView | undefined> {
  const id = jobId.toLowerCase();
  let seen: Seen | undefined;
  let read: { readonly state: JobState; readonly view: JobView } | undefined;
  return {
    async subgraph(subgraph, signal) {
      const changed = seen && (await unlessRefused(ask(subgraph, id, seen, signal)));
      seen = changed ?? (await ask(subgraph, id, undefined, signal));
      return seen.view;
    },
    async chain(chain, signal) {
      const state = await chain.job(id, read?.state, signal);
      if (state === undefined) read = undefined;
      else if (state.timeline === read?.state.timeline) read = { ...read, state };
      else read = { state, view: await viewOfState(chain, state, signal) };
      return read?.view;
    },
  };
}

type Text = "taskCount" | "batchSize" | "batchCount" | "postingDeadline" | "block" | "postedAt" | "settledBatches";
interface JobFields extends Described, Record<Text | "maxStepPrice" | keyof Budget, string> {
  readonly requester: { readonly id: string };
  readonly replicas: number;
  readonly resolver: object | null;
  readonly pool?: number;
  readonly closedAt: string | null;
  readonly challenges: readonly {
    readonly id: string;
    readonly challenger: string;
    readonly time: string;
    readonly assignment: { readonly batch: { readonly number: string } };
    readonly game: { readonly state: string; readonly winner: string | null; readonly ending: string | null };
  }[];
}

interface Rows {
  readonly job: JobFields | null;
  readonly batches: readonly {
    readonly number: string;
    readonly status: string;
    readonly assignments: readonly (Record<"id" | "status" | "earned" | "claimedAt" | "deadline", string> &
      Record<"committedAt" | "revealedAt" | "endedAt", string | null> & { readonly owner: { readonly id: string } })[];
  }[];
  readonly newest: readonly { readonly batch: { readonly number: string } }[];
}

/** Batches that a subgraph gives at once. */
const AT_ONCE = 1000;
const REQUESTS = 6;

const JOB_QUERY = `($id: ID!, $job: String!, $where: Batch_filter!) {
  job(id: $id) {
    requester { id } taskCount batchSize batchCount replicas resolver { id } postingDeadline closedAt block postedAt
    maxStepPrice funded reserved spent refunded settledBatches manifestDigest manifest { digest name } pool
    challenges(first: ${MOST_DISPUTES}, orderBy: block, orderDirection: desc) {
      id challenger time assignment { batch { number } } game { state winner ending }
    }
  }
  batches(where: $where, first: ${AT_ONCE}, orderBy: number) {
    number status assignments(first: ${MOST_ATTEMPTS}) {
      id status earned owner { id } claimedAt deadline committedAt revealedAt endedAt
    }
  }
  newest: assignments(where: { job: $job, status: REVEALED }, first: 1, orderBy: revealedAt, orderDirection: desc) {
    batch { number }
  }
}`;

const timeOf = (text: string | null): number | undefined => (text === null ? undefined : Number(text));

interface Seen {
  readonly mark: Mark | undefined;
  /** What was told of the job beside its batches, to see whether anything changed. */
  readonly told: string;
  readonly view: JobView;
}

async function ask(subgraph: SubgraphSource, id: string, seen: Seen | undefined, signal: AbortSignal): Promise<Seen> {
  const fresh = new Map<number, Batch>();
  const page = async (numbers: object) => {
    const rows = await subgraph.follow<Rows>(
      JOB_QUERY,
      { id, job: id, where: { job: id, ...numbers } },
      signal,
      seen?.mark,
    );
    for (const { number, status, assignments } of rows.batches) {
      const attempts = assignments.map(
        // An attempt's id ends with a byte for its slot and one for its turn.
        (one): Attempt => ({
          slot: Number.parseInt(one.id.slice(-4, -2), 16),
          owner: one.owner.id,
          status: spelled(one.status),
          earned: BigInt(one.earned),
          times: {
            ...{ claimed: Number(one.claimedAt), deadline: Number(one.deadline) },
            ...{ committed: timeOf(one.committedAt), revealed: timeOf(one.revealedAt), ended: timeOf(one.endedAt) },
          },
        }),
      );
      fresh.set(Number(number), { status: spelled(status), attempts });
    }
    return rows;
  };
  const {
    job,
    batches: first,
    newest: [shown],
    mark,
  } = await page({});
  if (job === null) throw new SubgraphUnusable("The subgraph has no such job.");
  if (first.length === AT_ONCE) {
    const next = Number(first.at(-1)?.number) + 1;
    const ranges = Array.from(
      { length: Math.ceil((Number(job.batchCount) - next) / AT_ONCE) },
      (_, range) => next + range * AT_ONCE,
    );
    await mapAtOnce(REQUESTS, ranges, (from) => page({ number_gte: from, number_lt: from + AT_ONCE }));
  }
  const told = JSON.stringify([job, shown]);
  if (seen?.told === told && fresh.size === 0) return { ...seen, mark };
  const batches = new Map([...(seen?.view.batches ?? []), ...fresh]);
  // What changed without a trace makes all be read anew.
  const settled = [...batches.values()].filter(({ status }) => status === "settled").length;
  if (seen !== undefined && settled < Number(job.settledBatches)) return ask(subgraph, id, undefined, signal);
  const view: JobView = {
    id,
    requester: job.requester.id,
    name: ownName(job),
    postedAt: Number(job.postedAt),
    postedBlock: Number(job.block),
    tasks: Number(job.taskCount),
    batchSize: Number(job.batchSize),
    replicas: job.replicas,
    isProvable: job.resolver !== null,
    ...(job.pool ? { pool: job.pool } : {}),
    stepPrice: BigInt(job.maxStepPrice),
    deadline: Number(job.postingDeadline),
    isClosed: job.closedAt !== null,
    isStopped: job.closedAt !== null && Number(job.closedAt) < Number(job.postingDeadline),
    budget: {
      funded: BigInt(job.funded),
      spent: BigInt(job.spent),
      reserved: BigInt(job.reserved),
      refunded: BigInt(job.refunded),
    },
    batches,
    lastShown: shown && Number(shown.batch.number),
    disputes: job.challenges.map(({ id, challenger, time, assignment, game }) => ({
      ...{ id, batch: Number(assignment.batch.number), time: Number(time) },
      ...verdictOf(challenger, spelled(game.state), spelled(game.ending ?? ""), game.winner ?? undefined),
    })),
  };
  return { mark, told, view };
}

/** Blocks that a chain makes in a second at most. */
const IN_A_SECOND = 16;

const batchOf = ({ batch, status, assignments }: BatchState, timesOf: ReturnType<typeof attemptTimes>): Batch => ({
  status,
  attempts: [...assignments]
    .sort((a, b) => a.slot - b.slot || a.turn - b.turn)
    .slice(0, MOST_ATTEMPTS)
    .map((one) => {
      const { slot, owner, status, earned = 0n } = one;
      return { slot, owner: owner.toLowerCase(), status, earned, times: timesOf(batch, one) };
    }),
});

async function viewOfState(chain: ChainSource, state: JobState, signal: AbortSignal): Promise<JobView> {
  const { spec, timeline, funded, spent, postedBlock } = state;
  const waits = (event: MarketEvent): event is MarketEvent<"ResultRevealed"> =>
    event.name === "ResultRevealed" &&
    (state.batches.get(event.batch)?.assignments ?? []).some(
      ({ slot, turn, status }) => slot === event.slot && turn === event.turn && status === "revealed",
    );
  const waiting = timeline.filter(waits);
  const last = waiting.filter(({ log }) => log.blockNumber + IN_A_SECOND > (waiting.at(-1)?.log.blockNumber ?? 0));
  const closings = timeline.filter(({ name }) => name === "JobClosed");
  const { isProvable, reserved, games, times } = await chain.jobFacts(
    state,
    [...sampleBlocks(timeline), ...last, ...closings],
    MOST_DISPUTES,
    signal,
  );
  const [shown] = newest(
    1,
    last.map((event) => ({ ...event, id: attemptId(event) })),
    ({ log }) => times.get(log.blockNumber) ?? 0,
  );
  const timesOf = attemptTimes(timeline, times);
  const { pool } = decodeExtension(spec);
  return {
    id: state.jobId,
    requester: spec.requester.toLowerCase(),
    name: undefined,
    postedAt: times.get(postedBlock) ?? 0,
    postedBlock,
    tasks: Number(spec.taskCount),
    batchSize: spec.batchSize,
    replicas: spec.replicas,
    isProvable,
    ...(pool !== 0 && { pool }),
    stepPrice: spec.maxStepPrice,
    deadline: spec.postingDeadline,
    isClosed: state.closed,
    isStopped: closings.some(({ log }) => (times.get(log.blockNumber) ?? 0) < spec.postingDeadline),
    budget: { funded, spent, reserved, refunded: [...state.refunded.values()].reduce((all, one) => all + one, 0n) },
    batches: new Map([...state.batches].map(([number, batch]) => [Number(number), batchOf(batch, timesOf)])),
    lastShown: shown && Number(shown.batch),
    disputes: games.map(({ id, batch, challengedAt: time, challenger, state, ending, winner }) => ({
      ...{ id, batch: Number(batch), time },
      ...verdictOf(challenger, state, ending, winner),
    })),
  };
}
