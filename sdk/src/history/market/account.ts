import { fromUnits } from "../../protocol/units.ts";
import type { Past } from "../chain/source.ts";
import type { Question } from "../chronicle.ts";
import { newest } from "../ids.ts";
import { type Described, ownName } from "../subgraph/manifest.ts";
import { spelled } from "../subgraph/source.ts";
import { type Earned, earnedSince } from "./earned.ts";
import { type JobRow, jobsPage } from "./jobs.ts";
import { type Worker, workers } from "./workers.ts";

/** Why a result did not count. */
export type Why = "step" | "silent" | "conceded" | "withheld" | "notShown" | "outvoted";

/** A result that was proved wrong, or never shown. */
export interface Mistake {
  readonly job: string;
  readonly jobName: string | undefined;
  readonly batch: number;
  readonly time: number;
  readonly lost: bigint;
  readonly why: Why;
  /** The dispute that showed it, or the data request that nobody answered. */
  readonly dispute: string | undefined;
}

/** A machine that works for somebody. */
export interface Machine {
  readonly id: string;
  readonly deposit: bigint;
  readonly isActive: boolean;
  /** When it last began something. */
  readonly last: number | undefined;
}

/** Times in a row, the last of which is still running. */
export interface Starts {
  /** Unix seconds of each one's beginning. */
  readonly starts: readonly number[];
}

/** What an account did as somebody who computes. */
export interface Provider<P extends Starts = Starts> extends Worker {
  /** Undefined where it never began anything, or the subgraph has forgotten the past. */
  readonly earnings: (P & Earned) | undefined;
  /** The newest ones. */
  readonly mistakes: readonly Mistake[];
  readonly machines: readonly Machine[];
}

/** What there is to say about an address. Amounts in wei of CON. */
export interface AccountView<P extends Starts = Starts> {
  readonly balance: bigint;
  /** Whose deposit it works with, if it is the key of a machine. */
  readonly worksFor: string | undefined;
  /** The newest first. */
  readonly jobs: readonly JobRow[];
  readonly provider: Provider<P> | undefined;
}

/** So many jobs of an account are told at most. */
export const MOST_JOBS = 1_000;
const MOST_MISTAKES = 50;
const MOST_MACHINES = 200;

interface Rows {
  readonly account: { readonly balance: string } | null;
  readonly operator: { readonly owner: { readonly id: string } } | null;
  readonly operators: readonly {
    readonly id: string;
    readonly allotments: readonly { readonly amount: string }[];
    readonly assignments: Rows["began"];
  }[];
  readonly mistakes: readonly {
    readonly job: Described & { readonly id: string };
    readonly batch: { readonly number: string };
    readonly endedAt: string;
    readonly revealedAt: string | null;
    readonly slash: { readonly amount: string } | null;
    readonly challenges: readonly {
      readonly id: string;
      readonly challenger: string;
      readonly game: Readonly<Record<"ending" | "winner" | "endedAt", string>>;
    }[];
    readonly demands: readonly { readonly id: string }[];
  }[];
  readonly began: readonly { readonly claimedAt: string }[];
}

const ACCOUNT = `($id: ID!, $of: String!) {
  account(id: $id) { balance }
  operator(id: $id) { owner { id } }
  operators(where: { owner: $of }, first: ${MOST_MACHINES}) {
    id allotments(where: { revokedAt: null }) { amount }
    assignments(first: 1, orderBy: claimedAt, orderDirection: desc) { claimedAt }
  }
  mistakes: assignments(where: { owner: $of, status: REFUTED }, first: ${MOST_MISTAKES}, orderBy: endedAt, orderDirection: desc) {
    job { id manifestDigest manifest { digest name } } batch { number } endedAt revealedAt slash { amount }
    challenges(where: { game_: { state: OVER } }) { id challenger game { ending winner endedAt } }
    demands(where: { ending: UNANSWERED }, first: 1) { id }
  }
  began: assignments(where: { owner: $of }, first: 1, orderBy: claimedAt) { claimedAt }
}`;

const ENDINGS: Readonly<Record<string, Why>> = { step: "step", timeout: "silent", conceded: "conceded" };

/**
 * @param won Games that their challengers won in the second in which the result fell, by their ids.
 * @param unanswered A data request that nobody answered: the result fell with it.
 */
function reasonOf(
  won: readonly { readonly id: string; readonly ending: string | undefined }[],
  unanswered: string | undefined,
  wasShown: boolean,
): Pick<Mistake, "why" | "dispute"> {
  if (unanswered !== undefined) return { why: "withheld", dispute: unanswered };
  for (const { id, ending = "" } of won) {
    const why = ENDINGS[ending];
    if (why !== undefined) return { why, dispute: id };
  }
  return { why: wasShown ? "outvoted" : "notShown", dispute: undefined };
}

function mistakeOf(row: Rows["mistakes"][number]): Mistake {
  const won = row.challenges.flatMap(({ id, challenger, game }) =>
    game.winner === challenger && game.endedAt === row.endedAt ? { id, ending: spelled(game.ending) } : [],
  );
  return {
    job: row.job.id,
    jobName: ownName(row.job),
    batch: Number(row.batch.number),
    time: Number(row.endedAt),
    lost: BigInt(row.slash?.amount ?? 0),
    ...reasonOf(won, row.demands[0]?.id, row.revealedAt !== null),
  };
}

function mistakesIn({ attempts, games, demands }: Past, id: string): readonly Mistake[] {
  const refuted = [...attempts.values()].filter(
    ({ owner, status }) => status === "refuted" && owner.toLowerCase() === id,
  );
  return newest(MOST_MISTAKES, refuted, ({ changedAt }) => changedAt).map((one) => ({
    job: one.jobId,
    jobName: undefined,
    batch: Number(one.batch),
    time: one.changedAt,
    lost: fromUnits(one.slashedUnits ?? 0n),
    ...reasonOf(
      [...games.values()]
        .filter(({ attempt, movedAt }) => attempt === one.id && movedAt === one.changedAt)
        .filter(({ winner, challenge }) => winner === challenge.challenger)
        .sort((a, b) => (a.id < b.id ? -1 : 1)),
      [...demands.values()].find(({ attempt, ending }) => attempt === one.id && ending === "unanswered")?.id,
      one.revealedAt !== undefined,
    ),
  }));
}

const machineOf = (id: string, deposits: readonly bigint[], last: number | undefined): Machine => ({
  id,
  deposit: deposits.reduce((sum, one) => sum + one, 0n),
  isActive: deposits.length > 0,
  last,
});

/** Whose machines are, and those of one owner. */
function machinesIn({ events, attempts }: Past, id: string) {
  const owners = new Map<string, string>();
  const allotted = new Map<number, { readonly operator: string; readonly units: bigint }>();
  for (const event of events) {
    if (event.contract !== "registry" || !("allotmentId" in event)) continue;
    const before = allotted.get(event.allotmentId);
    if (event.name === "OperatorAuthorised") {
      const operator = event.operator.toLowerCase();
      owners.set(operator, event.owner.toLowerCase());
      allotted.set(event.allotmentId, { operator, units: event.units });
    } else if (event.name === "OperatorRevoked") allotted.delete(event.allotmentId);
    else if (before !== undefined) {
      const units = event.name === "AllotmentChanged" ? event.units : before.units - event.units;
      allotted.set(event.allotmentId, { ...before, units });
    }
  }
  const last = new Map([...attempts.values()].map(({ operator, claimedAt }) => [operator.toLowerCase(), claimedAt]));
  const own = [...owners].flatMap(([operator, owner]) => (owner === id ? operator : [])).sort();
  const machines = own.slice(0, MOST_MACHINES).map((key) => {
    const deposits = [...allotted.values()].flatMap(({ operator, units }) =>
      operator === key ? fromUnits(units) : [],
    );
    return machineOf(key, deposits, last.get(key));
  });
  return { worksFor: owners.get(id), machines };
}

/**
 * What there is to say about an address.
 *
 * @param id In small letters.
 * @param periodsFrom Into which periods its earnings are cut, from the unix seconds of its first claim.
 */
export function account<P extends Starts>(id: string, periodsFrom: (first: number) => P): Question<AccountView<P>> {
  const posted = jobsPage({ requester: id }, MOST_JOBS);
  return {
    async subgraph(subgraph, signal) {
      const [rows, jobs, [worker]] = await Promise.all([
        subgraph.ask<Rows>(ACCOUNT, { id, of: id }, signal),
        posted.subgraph(subgraph, signal),
        workers(id).subgraph(subgraph, signal),
      ]);
      const periods = rows.began[0] && periodsFrom(Number(rows.began[0].claimedAt));
      const earned = worker && periods && (await earnedSince(worker, periods.starts).subgraph(subgraph, signal));
      const machines = rows.operators.map(({ id, allotments, assignments: [last] }) =>
        machineOf(
          id,
          allotments.map(({ amount }) => BigInt(amount)),
          last && Number(last.claimedAt),
        ),
      );
      const earnings = periods && earned && { ...periods, ...earned };
      return {
        balance: BigInt(rows.account?.balance ?? 0),
        worksFor: rows.operator?.owner.id,
        jobs: jobs.rows,
        provider: worker && { ...worker, earnings, mistakes: rows.mistakes.map(mistakeOf), machines },
      };
    },
    async chain(chain, signal) {
      const [past, balance, jobs, [worker]] = await Promise.all([
        chain.past(signal),
        chain.balance(id, signal),
        posted.chain(chain, signal),
        workers(id).chain(chain, signal),
      ]);
      const began = [...past.attempts.values()].find(({ owner }) => owner.toLowerCase() === id);
      const periods = began && periodsFrom(began.claimedAt);
      const earned = worker && periods && (await earnedSince(worker, periods.starts).chain(chain, signal));
      const { worksFor, machines } = machinesIn(past, id);
      const earnings = periods && earned && { ...periods, ...earned };
      return {
        balance,
        worksFor,
        jobs: jobs.rows,
        provider: worker && { ...worker, earnings, mistakes: mistakesIn(past, id), machines },
      };
    },
  };
}
