import type { AssignmentStatus } from "../../protocol/market.ts";
import type { Question } from "../chronicle.ts";
import { newest } from "../ids.ts";
import { type Described, ownName } from "../subgraph/manifest.ts";
import { type Mark, type SubgraphSource, spelled, unlessRefused } from "../subgraph/source.ts";

/** What one computer handed in for one batch. */
export interface ShownResult {
  readonly id: string;
  readonly job: string;
  readonly batch: number;
  readonly owner: string;
  readonly status: AssignmentStatus;
  readonly steps: bigint;
  /** Wei that its owner was paid. */
  readonly earned: bigint;
  /** Unix seconds. */
  readonly time: number;
}

/** A computer that is at work on a batch. */
export interface AtWork {
  readonly job: string;
  readonly owner: string;
}

/** What is going on. */
export interface Work {
  /** The last ones, the oldest first. */
  readonly results: readonly ShownResult[];
  /** Those who began last, the newest first. */
  readonly atWork: readonly AtWork[];
  /** What their jobs are called; undefined from the chain. */
  readonly names: ReadonlyMap<string, string> | undefined;
}

/** Results that are told at most. */
export const MOST_RESULTS = 1_000;
const MOST_AT_WORK = 200;

interface Row extends Record<"id" | "status" | "steps" | "earned" | "revealedAt", string> {
  readonly owner: { readonly id: string };
}

interface Rows {
  readonly results: readonly Row[];
  readonly working: readonly Pick<Row, "id" | "owner">[];
}

const WORK = `($where: Assignment_filter!) {
  results: assignments(where: $where, first: ${MOST_RESULTS}, orderBy: revealedAt, orderDirection: desc) {
    id status steps earned revealedAt owner { id }
  }
  working: assignments(where: { status_in: [CLAIMED, COMMITTED] }, first: ${MOST_AT_WORK}, orderBy: claimedAt, orderDirection: desc) {
    id owner { id }
  }
}`;

/** An attempt's id begins with that of its job and the batch's number, the lowest byte first: asking for both costs more. */
const JOB_END = 2 + 64;
const jobIn = (id: string): string => id.slice(0, JOB_END);
const batchIn = (id: string): number =>
  [0, 1, 2, 3].reduce((sum, at) => sum + Number.parseInt(id.substr(JOB_END + 2 * at, 2), 16) * 256 ** at, 0);

const resultOf = ({ id, status, steps, earned, revealedAt, owner }: Row): ShownResult => ({
  id,
  job: jobIn(id),
  batch: batchIn(id),
  owner: owner.id,
  status: spelled(status),
  steps: BigInt(steps),
  earned: BigInt(earned),
  time: Number(revealedAt),
});

const lastOf = (results: Iterable<ShownResult>): ShownResult[] =>
  newest(MOST_RESULTS, results, ({ time }) => time).reverse();

interface Seen extends Pick<Work, "results"> {
  readonly mark: Mark | undefined;
  readonly names: Map<string, string>;
}

const seen = new WeakMap<SubgraphSource, Seen>();

/** The last results, and who is at work. A subgraph is asked for all of it once, and then for what has changed. */
export const work = (): Question<Work> => ({
  async subgraph(subgraph, signal) {
    const before = seen.get(subgraph);
    return (before && (await unlessRefused(look(subgraph, before, signal)))) ?? look(subgraph, undefined, signal);
  },
  async chain(chain, signal) {
    const attempts = [...(await chain.past(signal)).attempts.values()];
    const results = attempts.flatMap(
      ({ id, jobId: job, batch, owner, status, totalSteps: steps = 0n, earned = 0n, revealedAt: time }) =>
        time === undefined
          ? []
          : { id, job, batch: Number(batch), owner: owner.toLowerCase(), status, steps, earned, time },
    );
    const working = attempts.filter(({ status }) => status === "claimed" || status === "committed");
    const atWork = newest(MOST_AT_WORK, working, ({ claimedAt }) => claimedAt).map(({ jobId: job, owner }) => ({
      job,
      owner: owner.toLowerCase(),
    }));
    return { results: lastOf(results), atWork, names: undefined };
  },
});

async function look(subgraph: SubgraphSource, before: Seen | undefined, signal: AbortSignal): Promise<Work> {
  const rows = await subgraph.follow<Rows>(WORK, { where: { revealedAt_not: null } }, signal, before?.mark);
  const results = lastOf(
    new Map([...(before?.results ?? []), ...rows.results.map(resultOf)].map((one) => [one.id, one])).values(),
  );
  const atWork = rows.working.map(({ id, owner }): AtWork => ({ job: jobIn(id), owner: owner.id }));
  const names = before?.names ?? new Map<string, string>();
  await learnNames(subgraph, names, new Set([...results, ...atWork].map(({ job }) => job)), signal);
  seen.set(subgraph, { mark: rows.mark, results, names });
  return { results, atWork, names };
}

/** Asks what jobs are called that have no name yet, and forgets those that are not told of any more. */
async function learnNames(
  subgraph: SubgraphSource,
  names: Map<string, string>,
  jobs: ReadonlySet<string>,
  signal: AbortSignal,
): Promise<void> {
  for (const job of names.keys()) if (!jobs.has(job)) names.delete(job);
  const ids = [...jobs].filter((job) => !names.has(job));
  if (ids.length === 0) return;
  const found = await subgraph.ask<{ readonly jobs: readonly (Described & { readonly id: string })[] }>(
    "($ids: [ID!]!) { jobs(where: { id_in: $ids }, first: 1000) { id manifestDigest manifest { digest name } } }",
    { ids },
    signal,
  );
  // A manifest comes some seconds after its job: it is asked for again until then.
  for (const job of found.jobs) if (job.manifest !== null) names.set(job.id, ownName(job) ?? "");
}
