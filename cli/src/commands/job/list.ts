import { describeSource, roughCon, withoutCursor } from "@conun/cli-kit";
import type { Conun, Guarantee } from "@conun/sdk";
import { address, type PastJob, type PastJobs, type Provenance } from "@conun/sdk";
import { connect } from "../../connect.ts";
import type { Context } from "../../globals.ts";
import { type Columns, table, timeText } from "../../output/output.ts";
import { ownAddress } from "../wallet.ts";
import { shortId } from "./job-id.ts";
import { readRecord } from "./record/record.ts";
import { guaranteeText } from "./results/guarantee.ts";
import { type Standing, standingOf, standingOfRun } from "./track/standing.ts";

/** A job with what its program is called: its file where it was posted from here, else the beginning of its id. */
export interface ListedJob extends PastJob {
  readonly program: string | undefined;
  /** Undefined where the node does not tell. */
  readonly state: Standing | undefined;
  /** With a few words for it; undefined where the job or its manifest cannot be read. */
  readonly guarantee?: (Guarantee & { readonly summary: string }) | undefined;
}

/** `conun job list`: the newest jobs of a requester, our own without --requester; of everybody with --all. */
export async function listCommand(
  context: Context,
  options: { readonly requester?: string; readonly all?: boolean; readonly limit: number },
): Promise<void> {
  const { signal } = context;
  await using conun = await connect(context, { signer: "none" });
  const requester =
    options.all === true ? undefined : address(options.requester ?? (await ownAddress(context)), "requester");
  const told = await conun.history.jobs({ requester, first: options.limit, signal });
  const jobs = await listed(conun, told, signal);
  for (const earlier of (await conun.earlier()).toReversed()) {
    const first = options.limit - jobs.length;
    if (first > 0)
      jobs.push(...(await listed(earlier, await earlier.history.jobs({ requester, first, signal }), signal)));
  }
  signal.throwIfAborted();
  const older = jobs.length < options.limit ? "" : "\nOlder jobs are omitted; raise --limit to list more.";
  const list = jobs.length === 0 ? "no jobs" : describeJobs(jobs, { requesters: requester === undefined });
  context.out.result(
    {
      ok: true,
      ...withoutCursor(told),
      jobs: jobs.map(({ id: jobId, funded: budget, ...job }) => ({ jobId, budget, ...job })),
    },
    `${list}\n\nFrom ${describeSource(told)}${older}`,
  );
}

function listed(conun: Conun, { jobs, time }: PastJobs & Provenance, signal: AbortSignal): Promise<ListedJob[]> {
  return Promise.all(
    jobs.map(async (job) => {
      const unknown = () => undefined;
      const name = (await readRecord(job.id).catch(unknown))?.program;
      // The list is worth having where the node no longer tells of so old a block.
      const posted = await conun.attach(job.id, { fromBlock: job.block, signal }).catch(unknown);
      const found = await posted?.guarantee({ signal }).catch(unknown);
      const guarantee = posted && found && { ...found, summary: guaranteeText(found, posted.spec) };
      const program = name ?? posted?.spec.programId.slice(0, 10);
      const standing = async (): Promise<Partial<ListedJob>> => {
        const run = name === undefined || job.batches === job.tasks ? await posted?.longRun({ signal }) : undefined;
        if (run === undefined) return { state: await standingOf(conun.client, job, time, signal) };
        const [state, returned] = await Promise.all([run.state({ signal }), run.returned({ signal })]);
        const { spent, left } = state;
        return { state: standingOfRun(state), spent, funded: job.funded + spent - job.spent + left + returned };
      };
      return { ...job, program, guarantee, state: undefined, ...(await standing().catch(unknown)) };
    }),
  );
}

/** Columns of a terminal that the list takes at most. */
const WIDTH = 100;
const GAP = "  ";

/** The columns of `conun job list` after job and program, which takes what they leave. */
const COLUMNS: Columns<ListedJob> = {
  // The chain does not tell a cancellation from a run that closed its job.
  state: ({ state }) => (state === "cancelled" ? "closed" : (state ?? "unknown")),
  posted: ({ postedAt }) => timeText(postedAt),
  tasks: ({ tasks }) => tasks,
  batches: (job) => `${job.settledBatches + job.refundedBatches}/${job.batches}`,
  budget: ({ funded }) => amountText(funded),
  spent: ({ spent }) => amountText(spent),
};

const CLOSED = "closed: cancelled, or finished by computing the remaining batches on the requester's machine";

/** A millionth of a CON: smaller amounts are too wide for a column. */
const LEAST = 10n ** 12n;

const amountText = (wei: bigint): string => (wei > 0n && wei < LEAST ? `<${roughCon(LEAST)}` : roughCon(wei));

/** A row for each job, and below it what is too long for a column. */
export function describeJobs(jobs: readonly ListedJob[], { requesters }: { readonly requesters: boolean }): string {
  const job = ({ id }: ListedJob): string => shortId(id);
  const taken = Math.max(
    ...table(jobs, { job, ...COLUMNS })
      .split("\n")
      .map((line) => line.length),
  );
  const program = (one: ListedJob): string => fitted(one.program ?? "unknown", WIDTH - taken - GAP.length);
  const [titles, ...rows] = table(jobs, { job, program, ...COLUMNS }).split("\n");
  const lines = jobs.flatMap(({ name, requester, guarantee }, index) => [
    rows[index],
    ...(guarantee === undefined ? [] : [`${GAP}${guarantee.summary}`]),
    ...(name === undefined ? [] : [`${GAP}${fitted(name, WIDTH - GAP.length)}`]),
    ...(requesters ? [`${GAP}by ${requester}`] : []),
  ]);
  const legend = jobs.some(({ state }) => state === "cancelled") ? ["", CLOSED] : [];
  return [titles, ...lines, ...legend].join("\n");
}

/** A name within so many columns. Names are what strangers say: nothing in them may command the terminal. */
function fitted(name: string, columns: number): string {
  const letters = [...name.normalize().replace(/[\p{C}\p{Zl}\p{Zp}]+/gu, " ")];
  // From Hangul on, a letter may take two columns.
  const widthOf = (some: readonly string[]): number => some.length + some.filter((one) => one >= "\u1100").length;
  if (widthOf(letters) <= columns) return letters.join("");
  const kept = letters.slice(0, Math.max(0, columns));
  while (kept.length > 0 && widthOf(kept) >= columns) kept.pop();
  return `${kept.join("")}…`;
}
