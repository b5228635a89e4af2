import type { DemandKind, Ending, GameState } from "../../protocol/dispute.ts";
import { fromUnits } from "../../protocol/units.ts";
import type { LoggedDemand, LoggedGame } from "../chain/contests.ts";
import type { Past } from "../chain/source.ts";
import type { Question } from "../chronicle.ts";
import { newest } from "../ids.ts";
import { type Described, ownManifest } from "../subgraph/manifest.ts";
import { spelled } from "../subgraph/source.ts";

/** How a dispute ended, and who had to pay for it. */
export interface DisputeEnd {
  readonly how: Ending;
  /** Unix seconds. */
  readonly time: number;
  readonly doubterWon: boolean;
  /** What was left in the game and went to the winner, in wei of the chain's own coin. */
  readonly left: bigint;
  /** Wei of CON that the worker lost. */
  readonly taken: bigint;
  /** Of it for the doubter. */
  readonly reward: bigint;
}

/** The answer that somebody doubts or asks about, and the result that it belongs to. */
export interface Subject {
  readonly jobId: string;
  /** What the job is called; undefined where nobody knows. */
  readonly jobName: string | undefined;
  /** Number of the task in its job, from 0; undefined where the job is not known. */
  readonly task: number | undefined;
  /** Whether the job has a task there at all. */
  readonly isTask: boolean;
  /** Who gave the result. */
  readonly worker: string | undefined;
  /** What the worker has at stake, in wei of CON. */
  readonly stake: bigint | undefined;
  /** Steps that the worker says its result took; undefined where that is not known. */
  readonly steps: number | undefined;
  /** Size of the job's program in bytes; undefined where that is not known. */
  readonly programBytes: number | undefined;
}

/** Somebody says that one answer of a result is wrong; the worker that gave it says that it is right. */
export interface Dispute extends Subject {
  readonly id: string;
  readonly doubter: string;
  /** Unix seconds. */
  readonly began: number;
  /** The first answer is due by then. */
  readonly answerBy: number;
  /** What the doubter puts at stake, in wei of the chain's own coin. */
  readonly bond: bigint;
  readonly state: GameState;
  /** Part that was picked in each round that is done, from 0. */
  readonly picks: readonly number[];
  readonly end: DisputeEnd | undefined;
}

/** One thing that somebody said in a dispute. */
export interface DisputeMove {
  readonly kind: "doubt" | "open" | "divide" | "pick";
  /** From 0. */
  readonly round: number;
  /** Part that was picked. */
  readonly part: number | undefined;
  readonly time: number;
  readonly transaction: string;
}

/** A dispute with all that was said in it, the oldest first. */
export interface DisputeStory {
  readonly dispute: Dispute;
  readonly moves: readonly DisputeMove[];
}

/** All disputes together. */
export interface DisputeTotals {
  /** Results that were shown to be wrong, or outvoted. */
  readonly refuted: number;
  /** Wei of CON that was taken for them. */
  readonly taken: bigint;
}

/** Somebody asks to see a part of what a result speaks of, and pays for it. Who does not show it loses the result. */
export interface DataRequest extends Subject {
  readonly id: string;
  readonly kind: DemandKind;
  readonly asker: string;
  /** Unix seconds. */
  readonly time: number;
  /** The answer is due by then. */
  readonly answerBy: number;
  /** Wei of the chain's own coin for whoever answers. */
  readonly payment: bigint;
  readonly outcome: "waiting" | "shown" | "silent" | "void";
  /** The dispute that it led to. */
  readonly dispute: string | undefined;
}

/** The newest disputes and data requests, and what all of them together came to. */
export interface Disputes {
  readonly disputes: readonly Dispute[];
  readonly requests: readonly DataRequest[];
  readonly totals: DisputeTotals;
}

const SUBJECT = `
  job { id batchSize taskCount manifestDigest manifest { digest name programSize } }
  assignment { steps owner { id } batch { number } reservation { amount } slash { amount rewards { amount beneficiary } } }`;

const DISPUTE_FIELDS = `
  id position bond answerBy time challenger transaction ${SUBJECT}
  game { state winner ending amount endedAt picks: moves(where: { kind: PICK }, orderBy: round) { part } }`;

const STORY_FIELDS: string = DISPUTE_FIELDS.replace(
  "game {",
  "game { moves(first: 50) { kind round part time transaction }",
);

const REQUEST_FIELDS = `id position kind demander time answerBy payment payee ending game { id } ${SUBJECT}`;

interface RewardRow {
  readonly amount: string;
  readonly beneficiary: string;
}

interface SubjectRow {
  readonly position: string;
  readonly job: Described<{ readonly digest: string; readonly name: string; readonly programSize: string }> & {
    readonly id: string;
    readonly batchSize: string;
    readonly taskCount: string;
  };
  readonly assignment: {
    readonly steps: string | null;
    readonly owner: { readonly id: string };
    readonly batch: { readonly number: string };
    readonly reservation: { readonly amount: string };
    readonly slash: { readonly amount: string; readonly rewards: readonly RewardRow[] } | null;
  };
}

interface DisputeRow extends SubjectRow {
  readonly id: string;
  readonly bond: string;
  readonly answerBy: string;
  readonly time: string;
  readonly challenger: string;
  readonly transaction: string;
  readonly game: {
    readonly state: string;
    readonly winner: string | null;
    readonly ending: string | null;
    readonly amount: string;
    readonly endedAt: string | null;
    readonly picks: readonly { readonly part: number | null }[];
    readonly moves?: readonly MoveRow[];
  };
}

interface MoveRow {
  readonly kind: "OPEN" | "DIVIDE" | "PICK";
  readonly round: number;
  readonly part: number | null;
  readonly time: string;
  readonly transaction: string;
}

interface RequestRow extends SubjectRow {
  readonly id: string;
  readonly kind: string;
  readonly demander: string;
  readonly time: string;
  readonly answerBy: string;
  readonly payment: string;
  readonly payee: string | null;
  readonly ending: string | null;
  readonly game: { readonly id: string } | null;
}

/**
 * The query for the latest disputes.
 *
 * @param first How many of each at most.
 */
export const disputes = (first: number): Question<Disputes> => ({
  async subgraph(subgraph, signal) {
    const last = "first: $first, orderBy: time, orderDirection: desc";
    const query = `($first: Int!) {
      challenges(${last}) { ${DISPUTE_FIELDS} }
      demands(${last}) { ${REQUEST_FIELDS} }
      market(id: "market") { refutations slashed }
    }`;
    const { challenges, demands, market } = await subgraph.ask<{
      readonly challenges: readonly DisputeRow[];
      readonly demands: readonly RequestRow[];
      readonly market: { readonly refutations: number; readonly slashed: string } | null;
    }>(query, { first }, signal);
    return {
      disputes: challenges.map(disputeOfRow),
      requests: demands.map(requestOfRow),
      totals: { refuted: market?.refutations ?? 0, taken: BigInt(market?.slashed ?? 0) },
    };
  },
  async chain(chain, signal) {
    const past = await chain.past(signal);
    const refuted = past.events.filter(({ name }) => name === "AssignmentRefuted").length;
    return {
      disputes: newest(first, past.games.values(), ({ challenge }) => challenge.time).map((game) =>
        disputeIn(past, game),
      ),
      requests: newest(first, past.demands.values(), ({ asked }) => asked.time).map((demand) =>
        requestIn(past, demand),
      ),
      totals: { refuted, taken: fromUnits(past.slashedUnits) },
    };
  },
});

/** A dispute with all that was said in it, or a data request; undefined if there is neither of that id. */
export const dispute = (id: string): Question<DisputeStory | DataRequest | undefined> => ({
  async subgraph(subgraph, signal) {
    const query = `($id: ID!) { challenge(id: $id) { ${STORY_FIELDS} } demand(id: $id) { ${REQUEST_FIELDS} } }`;
    const { challenge, demand } = await subgraph.ask<{ challenge: DisputeRow | null; demand: RequestRow | null }>(
      query,
      { id },
      signal,
    );
    if (challenge !== null) return storyOfRow(challenge);
    return demand === null ? undefined : requestOfRow(demand);
  },
  async chain(chain, signal) {
    const past = await chain.past(signal);
    const [game, demand] = [past.games.get(id.toLowerCase()), past.demands.get(id.toLowerCase())];
    return game === undefined ? demand && requestIn(past, demand) : storyIn(past, game);
  },
});

/** Which task stands at a position of a batch. */
function taskAt(batch: number, position: number, batchSize: number, tasks: number): Pick<Subject, "task" | "isTask"> {
  const task = batch * batchSize + position;
  return { task, isTask: position < batchSize && task < tasks };
}

/** What became of a data request. */
function outcomeOf(isShown: boolean, ending: string | undefined): DataRequest["outcome"] {
  if (isShown) return "shown";
  if (ending === undefined) return "waiting";
  return ending === "unanswered" ? "silent" : "void";
}

function subjectOfRow({ position, job, assignment }: SubjectRow): Subject {
  const manifest = ownManifest(job);
  return {
    jobId: job.id,
    jobName: manifest?.name.trim() || undefined,
    ...taskAt(Number(assignment.batch.number), Number(position), Number(job.batchSize), Number(job.taskCount)),
    worker: assignment.owner.id,
    stake: BigInt(assignment.reservation.amount),
    steps: assignment.steps === null ? undefined : Number(assignment.steps),
    programBytes: manifest && Number(manifest.programSize),
  };
}

function subjectIn(
  past: Past,
  id: string,
  { jobId, batch, position }: LoggedGame["challenge"] | LoggedDemand["asked"],
): Subject {
  const [spec, attempt] = [past.jobs.get(jobId)?.spec, past.attempts.get(id)];
  return {
    jobId,
    jobName: undefined,
    ...(spec === undefined
      ? { task: undefined, isTask: true }
      : taskAt(Number(batch), Number(position), spec.batchSize, Number(spec.taskCount))),
    worker: attempt?.owner.toLowerCase(),
    stake: spec?.bond,
    steps: attempt?.totalSteps === undefined ? undefined : Number(attempt.totalSteps),
    programBytes: undefined,
  };
}

function disputeOfRow(row: DisputeRow): Dispute {
  const { challenger, game } = row;
  const { slash } = row.assignment;
  const doubterWon = game.winner === challenger;
  const own = slash?.rewards.filter(({ beneficiary }) => beneficiary === challenger) ?? [];
  return {
    ...subjectOfRow(row),
    id: row.id,
    doubter: challenger,
    began: Number(row.time),
    answerBy: Number(row.answerBy),
    bond: BigInt(row.bond),
    state: spelled(game.state),
    picks: game.picks.map(({ part }) => part ?? 0),
    end:
      game.ending === null
        ? undefined
        : {
            how: spelled(game.ending),
            time: Number(game.endedAt),
            doubterWon,
            left: BigInt(game.amount),
            taken: doubterWon ? BigInt(slash?.amount ?? 0) : 0n,
            reward: own.reduce((sum, { amount }) => sum + BigInt(amount), 0n),
          },
  };
}

function disputeIn(past: Past, game: LoggedGame): Dispute {
  const { challenger, time, answerBy, bond } = game.challenge;
  const doubterWon = game.winner === challenger;
  const own = past.rewards.filter(({ attempt, beneficiary }) => attempt === game.attempt && beneficiary === challenger);
  return {
    ...subjectIn(past, game.attempt, game.challenge),
    id: game.id,
    doubter: challenger.toLowerCase(),
    began: time,
    answerBy: Number(answerBy),
    bond,
    state: game.state,
    picks: game.moves.flatMap((move) => (move.name === "PartPicked" ? Number(move.part) : [])),
    end: game.ending && {
      how: game.ending,
      time: game.movedAt,
      doubterWon,
      left: game.amount,
      taken: doubterWon ? fromUnits(past.attempts.get(game.attempt)?.slashedUnits ?? 0n) : 0n,
      reward: fromUnits(own.reduce((sum, { units }) => sum + units, 0n)),
    },
  };
}

/** A round is divided before a part of it is picked; the subgraph knows no order within a second. */
const ORDER = { OPEN: -1, DIVIDE: 0, PICK: 1 } as const;
const placeOf = ({ kind, round }: MoveRow): number => round * 2 + ORDER[kind];

function storyOfRow(row: DisputeRow): DisputeStory {
  const doubt = { kind: "DOUBT", round: 0, part: null, time: row.time, transaction: row.transaction };
  const said = [doubt, ...[...(row.game.moves ?? [])].sort((a, b) => placeOf(a) - placeOf(b))];
  const moves = said.map(({ kind, round, part, time, transaction }): DisputeMove => {
    return { kind: spelled(kind), round, part: part ?? undefined, time: Number(time), transaction };
  });
  return { dispute: disputeOfRow(row), moves };
}

const KINDS = {
  PositionChallenged: "doubt",
  PositionOpened: "open",
  SegmentDivided: "divide",
  PartPicked: "pick",
} as const;

function storyIn(past: Past, game: LoggedGame): DisputeStory {
  let picks = 0;
  const moves = [game.challenge, ...game.moves].map((move): DisputeMove => {
    const [round, part] = move.name === "PartPicked" ? [picks++, Number(move.part)] : [picks, undefined];
    return { kind: KINDS[move.name], round, part, time: move.time, transaction: move.log.transactionHash };
  });
  return { dispute: disputeIn(past, game), moves };
}

const requestOfRow = (row: RequestRow): DataRequest => ({
  ...subjectOfRow(row),
  id: row.id,
  kind: spelled(row.kind),
  asker: row.demander,
  time: Number(row.time),
  answerBy: Number(row.answerBy),
  payment: BigInt(row.payment),
  outcome: outcomeOf(row.payee !== null, row.ending === null ? undefined : spelled(row.ending)),
  dispute: row.game?.id,
});

const requestIn = (past: Past, { id, attempt, asked, isShown, ending, game }: LoggedDemand): DataRequest => ({
  ...subjectIn(past, attempt, asked),
  id,
  kind: asked.kind,
  asker: asked.demander.toLowerCase(),
  time: asked.time,
  answerBy: Number(asked.answerBy),
  payment: asked.payment,
  outcome: outcomeOf(isShown, ending),
  dispute: game,
});
