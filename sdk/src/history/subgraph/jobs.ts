import * as z from "zod/mini";
import type { JobId } from "../../protocol/primitives.ts";
import { STATEMENT_PROGRAM } from "../../protocol/statement-job.ts";
import { pageVariables } from "../page.ts";
import type { JobsQuestion, PastJob, PastJobs } from "../questions.ts";
import { account, big, by, bytes, small } from "./fields.ts";
import type { SubgraphView } from "./view.ts";

const job = z.object({
  id: bytes,
  requester: by(account),
  pool: z.int(),
  taskCount: big,
  batchCount: big,
  settledBatches: big,
  refundedBatches: big,
  funded: big,
  spent: big,
  refunded: big,
  block: small,
  postedAt: small,
  closedAt: z.nullable(small),
  manifestDigest: bytes,
  manifest: z.nullable(z.object({ digest: bytes, name: z.string() })),
});

const JOBS = {
  text: `query Jobs($block: Bytes!, $where: Job_filter!, $first: Int!) {
    jobs(block: { hash: $block }, where: $where, first: $first, orderBy: block, orderDirection: desc) {
      id requester { id } taskCount batchCount settledBatches refundedBatches funded spent refunded
      block postedAt closedAt manifestDigest manifest { digest name } pool
    }
  }`,
  data: z.object({ jobs: z.array(job) }),
};

/** Asks a subgraph for a page of jobs. */
export async function askJobs(view: SubgraphView, question: JobsQuestion): Promise<PastJobs> {
  const { requester, since } = question;
  const filters = [
    { programId_not: STATEMENT_PROGRAM },
    ...(requester === undefined ? [] : [{ requester: requester.toLowerCase() }]),
    ...(since === undefined ? [] : [{ postedAt_gte: String(since) }]),
  ];
  const { jobs } = await view.ask(JOBS, pageVariables(filters, question));
  return { jobs: jobs.map(pastJob) };
}

function pastJob({ manifest, manifestDigest, closedAt, pool, ...told }: z.infer<typeof job>): PastJob {
  const { settledBatches, refundedBatches, funded, spent, refunded, block, postedAt } = told;
  return {
    id: told.id as JobId,
    requester: told.requester.id,
    name: (manifest?.digest === manifestDigest && manifest.name) || undefined,
    ...(pool !== 0 && { pool }),
    tasks: told.taskCount,
    batches: told.batchCount,
    closed: closedAt !== null,
    ...(closedAt !== null && { closedAt }),
    ...{ settledBatches, refundedBatches, funded, spent, refunded, block, postedAt },
  };
}
