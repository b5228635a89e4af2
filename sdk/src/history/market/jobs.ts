import { isHeld } from "../../protocol/attempts.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import { isProvable } from "../../protocol/slots.ts";
import type { LoggedJob } from "../chain/ledger.ts";
import type { Question } from "../chronicle.ts";
import { batchId, following, follows, newest } from "../ids.ts";
import { type Described, ownName } from "../subgraph/manifest.ts";

/** A job in a list: what it is, and how far. */
export interface JobRow {
  readonly id: string;
  readonly requester: string;
  readonly name: string | undefined;
  /** The pool whose members alone may claim it; absent if anybody may. */
  readonly pool?: number;
  readonly isProvable?: boolean;
  readonly tasks: number;
  readonly batches: number;
  /** Batches that ended with a result, and without. */
  readonly settled: number;
  readonly refunded: number;
  /** Batches that somebody works on, and such that wait for objections; 100 at most together. */
  readonly working: number;
  readonly shown: number;
  /** Wei of CON: spent, put in, and given back. */
  readonly spent: bigint;
  readonly funded: bigint;
  readonly returned: bigint;
  readonly isClosed: boolean;
  /** Unix seconds after which nobody begins anything any more. */
  readonly deadline: number;
  readonly postedAt: number;
  /** Block that it was posted in: with the id its place in the list. */
  readonly block: number;
}

/** Which jobs are listed. */
export interface JobListFilter {
  readonly requester?: string | undefined;
  /** Id of the research project that they are for. */
  readonly project?: string | undefined;
  /** Only such as can be claimed at this time in unix seconds, or have money reserved for work. */
  readonly openAt?: number | undefined;
  /** Only such as have this in their names. The chain knows none, and lets all through. */
  readonly name?: string | undefined;
}

/** A part of a list of jobs, newest first. */
export interface JobsPage {
  readonly rows: readonly JobRow[];
  /** How many there are in all, where all are listed. */
  readonly total: number | undefined;
  /** Whether nothing older follows. */
  readonly isLast: boolean;
}

/** What is new to a list. */
export interface JobNews {
  /** Jobs since a block. */
  readonly fresh: readonly JobRow[];
  /** Those that were named, as they are now; one whose block was undone is missing. */
  readonly known: readonly JobRow[];
}

/** What of a list is known: the block of its newest job, and jobs that are looked at. */
export interface NewsQuestion {
  readonly since: number;
  readonly ids: readonly string[];
  /** New ones at most. */
  readonly first: number;
}

type Counted = "taskCount" | "batchCount" | "settledBatches" | "refundedBatches" | "spent" | "funded" | "refunded";
interface Row extends Described, Record<Counted | "id" | "postingDeadline" | "postedAt" | "block", string> {
  readonly requester: { readonly id: string };
  readonly pool?: number;
  readonly resolver: object | null;
  readonly closedAt: string | null;
  readonly batches: readonly { readonly status: string }[];
}

const LOOKED_AT = 100;
const FIELDS = `
  id pool requester { id } manifestDigest manifest { digest name } taskCount batchCount settledBatches refundedBatches
  resolver { id } spent funded refunded closedAt postingDeadline postedAt block
  batches(where: { held_gt: 0 }, first: ${LOOKED_AT}) { status }`;
const JOBS_QUERY = `jobs(where: $where, first: $first, orderBy: block, orderDirection: desc) { ${FIELDS} }`;
const PAGE_QUERY = `($where: Job_filter!, $first: Int!) { market(id: "market") { jobCount } ${JOBS_QUERY} }`;
const NEWS_QUERY = `($where: Job_filter!, $first: Int!, $ids: [Bytes!]!) {
  ${JOBS_QUERY}
  known: jobs(where: { id_in: $ids }, first: 1000, orderBy: block, orderDirection: desc) { ${FIELDS} } }`;

const rowOf = (job: Row): JobRow => ({
  id: job.id,
  requester: job.requester.id,
  name: ownName(job),
  ...(job.pool ? { pool: job.pool } : {}),
  isProvable: job.resolver !== null,
  tasks: Number(job.taskCount),
  batches: Number(job.batchCount),
  settled: Number(job.settledBatches),
  refunded: Number(job.refundedBatches),
  working: job.batches.filter(({ status }) => status === "OPEN").length,
  shown: job.batches.filter(({ status }) => status === "REVEALED").length,
  spent: BigInt(job.spent),
  funded: BigInt(job.funded),
  returned: BigInt(job.refunded),
  isClosed: job.closedAt !== null,
  deadline: Number(job.postingDeadline),
  postedAt: Number(job.postedAt),
  block: Number(job.block),
});

const heldIn = ({ id, batches }: LoggedJob) =>
  [...batches.values()]
    .filter(({ assignments }) => assignments.some(isHeld))
    .sort((a, b) => (batchId(id, a.batch) < batchId(id, b.batch) ? -1 : 1))
    .slice(0, LOOKED_AT);

function loggedRow(job: LoggedJob): JobRow {
  const held = heldIn(job);
  const { pool } = decodeExtension(job.spec);
  return {
    id: job.id,
    requester: job.spec.requester.toLowerCase(),
    name: undefined,
    ...(pool !== 0 && { pool }),
    isProvable: isProvable(job.spec),
    tasks: Number(job.spec.taskCount),
    batches: Number(job.batchCount),
    settled: Number(job.settledBatches),
    refunded: Number(job.refundedBatches),
    working: held.filter(({ status }) => status === "open").length,
    shown: held.filter(({ status }) => status === "revealed").length,
    spent: job.spent,
    funded: job.funded,
    returned: job.refunded,
    isClosed: job.closed,
    deadline: job.spec.postingDeadline,
    postedAt: job.postedAt,
    block: job.block,
  };
}

const conditions = ({ requester, project, openAt, name }: JobListFilter): readonly object[] => [
  ...(requester === undefined ? [] : [{ requester: requester.toLowerCase() }]),
  ...(project === undefined ? [] : [{ project }]),
  ...(openAt === undefined ? [] : [{ or: [{ reserved_gt: "0" }, { closedAt: null, postingDeadline_gt: openAt }] }]),
  ...(name ? [{ manifest_: { name_contains_nocase: name } }] : []),
];

const passes = (job: LoggedJob, { requester, project, openAt }: JobListFilter): boolean =>
  (requester === undefined || requester.toLowerCase() === job.spec.requester.toLowerCase()) &&
  (project === undefined || project === job.spec.project) &&
  (openAt === undefined || (!job.closed && job.spec.postingDeadline > openAt) || heldIn(job).length > 0);

const newestRows = (first: number, jobs: readonly LoggedJob[]): JobRow[] =>
  newest(first, jobs, ({ block }) => block).map(loggedRow);

/** A page of jobs. @param first Up to 1,000. @param after The last one of the page before. */
export const jobsPage = (
  filter: JobListFilter,
  first: number,
  after?: Pick<JobRow, "id" | "block">,
): Question<JobsPage> => {
  const and = conditions(filter);
  const pageOf = (rows: readonly JobRow[], all: number): JobsPage => ({
    rows,
    total: and.length === 0 ? all : undefined,
    isLast: rows.length < first,
  });
  return {
    async subgraph(subgraph, signal) {
      const { jobs, market } = await subgraph.ask<{
        readonly jobs: readonly Row[];
        readonly market: { readonly jobCount: number } | null;
      }>(PAGE_QUERY, { where: { and: [...and, ...following(after)] }, first }, signal);
      return pageOf(jobs.map(rowOf), market?.jobCount ?? 0);
    },
    async chain(chain, signal) {
      const { jobs } = await chain.past(signal);
      const listed = [...jobs.values()].filter((job) => follows(job, after) && passes(job, filter));
      return pageOf(newestRows(first, listed), jobs.size);
    },
  };
};

/** What is new to a list of jobs. */
export const jobNews = (filter: JobListFilter, { since, ids, first }: NewsQuestion): Question<JobNews> => ({
  async subgraph(subgraph, signal) {
    const where = { and: [...conditions(filter), { block_gte: since }] };
    const { jobs, known } = await subgraph.ask<Record<"jobs" | "known", readonly Row[]>>(
      NEWS_QUERY,
      { where, first, ids },
      signal,
    );
    return { fresh: jobs.map(rowOf), known: known.map(rowOf) };
  },
  async chain(chain, signal) {
    const { jobs } = await chain.past(signal);
    return {
      fresh: newestRows(
        first,
        [...jobs.values()].filter((job) => job.block >= since && passes(job, filter)),
      ),
      known: newestRows(
        ids.length,
        ids.flatMap((id) => jobs.get(id) ?? []),
      ),
    };
  },
});
