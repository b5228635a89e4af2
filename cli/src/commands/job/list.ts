import { describeSource, roughCon, withoutCursor } from "@conun/cli-kit/internal";
import type { Address, Conun, Guarantee, Job } from "@conun/sdk";
import { address } from "@conun/sdk";
import type { PastJob, PastJobs, Provenance } from "@conun/sdk/internal";
import { threadHoursFigure } from "@conun/sdk/internal";
import { chainTime, JobReports, type Names, readNames, skipStatements } from "@conun/sdk/internal/status";
import { connect, networkOf } from "../../connect.ts";
import type { Context } from "../../globals.ts";
import { wordsFor } from "../../lab/words.ts";
import { COMMAND } from "../../name.ts";
import { type Columns, count, table, timeText } from "../../output/output.ts";
import { ownAddress } from "../wallet.ts";
import { shortId } from "./job-id.ts";
import { jobNames, postingOf } from "./job-names.ts";
import { streamColumns, withStreamsFolded } from "./list-streams.ts";
import { readRecord } from "./record/record.ts";
import { guaranteeText } from "./results/guarantee.ts";
import { scheduledRows } from "./scheduler/list.ts";
import { type Relation, relationsOf } from "./track/family.ts";
import { type Standing, standingOf, standingOfRun } from "./track/standing.ts";
import { isInStream, readWholeTree } from "./track/task-stream.ts";
import { isComputedUnclaimed } from "./track/whereabouts.ts";

/** A job with what its program is called: its file where it was posted from here, else the beginning of its id. */
export interface ListedJob extends PastJob, Relation {
  /** The requester's name on a closed network, or else its address. */
  readonly user?: string;
  readonly program: string | undefined;
  /** For a task stream: how many jobs the row sums up. */
  readonly streamJobs?: number;
  /** Undefined where the node does not tell. */
  readonly state: Standing | undefined;
  /** How many of its tasks failed. Only on a closed network, for a job that has ended and is not private. */
  readonly failed?: number | undefined;
  /** Whether machines compute tasks that wait by the chain. JSON does not have it. */
  readonly isComputed?: boolean;
  /** With a few words for it; undefined where the job or its manifest cannot be read. */
  readonly guarantee?: (Guarantee & { readonly summary: string }) | undefined;
}

/** A scheduler's job has no batches and no budget. */
export type JobRow = Pick<ListedJob, "id" | "name" | "state" | "postedAt" | "tasks" | "spent"> & Partial<ListedJob>;

/** The longest time for which storage is asked how tasks ended. */
const FAILURES_MS = 5_000;
const ENDED: readonly (Standing | undefined)[] = ["done", "not final", "incomplete"];

/** `conun job list`: the newest jobs of a requester, our own without --requester; of everybody with --all. */
export async function listCommand(
  context: Context,
  options: { readonly requester?: string; readonly all?: boolean; readonly limit: number },
): Promise<void> {
  const { signal } = context;
  await using conun = await connect(context, { signer: "none" });
  const requester =
    options.all === true ? undefined : address(options.requester ?? (await ownAddress(context)), "requester");
  const isOwn = requester !== undefined && options.requester === undefined;
  const names = await readNames(conun.client, signal);
  const scheduled = await scheduledRows(names, { ...options, requester, isOwn }, signal);
  skipStatements(conun.client, names.directory);
  // Older jobs of the market would not be shown.
  const since = scheduled[options.limit - 1]?.postedAt;
  const told = await conun.history.jobs({ requester, since, first: options.limit, signal });
  const ofMarket = await listed(context, conun, told, requester);
  for (const earlier of (await conun.earlier()).toReversed()) {
    const first = options.limit - ofMarket.length;
    if (first > 0)
      ofMarket.push(
        ...(await listed(context, earlier, await earlier.history.jobs({ requester, since, first, signal }), requester)),
      );
  }
  const jobs: JobRow[] = [...ofMarket, ...scheduled];
  if (scheduled.length > 0) jobs.sort((a, b) => b.postedAt - a.postedAt).splice(options.limit);
  signal.throwIfAborted();
  const { isLab } = wordsFor(context);
  const older = jobs.length < options.limit ? "" : "\nOlder jobs are omitted; raise --limit to list more.";
  const none = isOwn ? `you have no jobs; \`${COMMAND} job list --all\` lists those of all users` : "no jobs";
  const list = jobs.length === 0 ? none : describeJobs(jobs, { requesters: requester === undefined, isLab });
  context.out.result(
    {
      ok: true,
      ...withoutCursor(told),
      jobs: jobs.map(({ id: jobId, funded: budget, isComputed: _, ...job }) => ({ jobId, budget, ...job })),
    },
    `${list}${isLab ? "" : `\n\nFrom ${describeSource(told)}`}${older}`,
  );
}

async function listed(
  context: Context,
  conun: Conun,
  page: PastJobs & Provenance,
  requester: Address | undefined,
): Promise<ListedJob[]> {
  const { signal } = context;
  if (page.jobs.length === 0) return [];
  const unknown = () => undefined;
  // The list is worth having where the node no longer tells of so old a block.
  const attach = (some: readonly PastJob[]): Promise<(Job | undefined)[]> =>
    Promise.all(some.map(({ id, block }) => conun.attach(id, { fromBlock: block, signal }).catch(unknown)));
  const ofPage = await attach(page.jobs);
  const hasStreams = ofPage.some((job) => job !== undefined && isInStream(job));
  const tree = hasStreams ? await readWholeTree(conun.client, requester, signal).catch(unknown) : undefined;
  const jobs = tree === undefined ? page.jobs : await withStreamsFolded(conun, page, tree, { requester, signal });
  const attached = tree === undefined ? ofPage : await attach(jobs);
  const postings = jobs.flatMap(({ id: jobId, block }, index) => {
    const posted = attached[index];
    return posted === undefined ? [] : { jobId, block, spec: posted.spec, hint: posted.hint };
  });
  const relations = await relationsOf(context, conun.client, postings, requester).catch(unknown);
  const names = await readNames(conun.client, signal);
  const titles = await jobNames(context, conun.client);
  const { storage = [] } = await networkOf(context);
  const reports = names.directory && storage.length > 0 ? new JobReports(conun.client, storage) : undefined;
  return Promise.all(
    jobs.map(async (job, index): Promise<ListedJob> => {
      const posted = attached[index];
      const record = await readRecord(job.id).catch(unknown);
      const name = record?.program;
      const found = await posted?.guarantee({ signal }).catch(unknown);
      const guarantee = posted && found && { ...found, summary: guaranteeText(found, posted.spec, names) };
      const program = name ?? posted?.spec.programId.slice(0, 10);
      const standing = async (): Promise<Partial<ListedJob>> => {
        if (tree && posted && isInStream(posted)) return streamColumns(conun, posted, tree, { names, titles }, signal);
        const run = name === undefined || job.batches === job.tasks ? await posted?.longRun({ signal }) : undefined;
        if (run === undefined) return { state: await standingOf(conun.client, job, page.time, signal) };
        const [state, returned] = await Promise.all([run.state({ signal }), run.returned({ signal })]);
        const { spent, left } = state;
        return { state: standingOfRun(state), spent, funded: job.funded + spent - job.spent + left + returned };
      };
      const known = { ...job, ...relations?.get(job.id), user: names.user(job.requester), program, guarantee };
      const title = job.name ?? (posted && (await titles.nameOf(postingOf(posted)))) ?? record?.name;
      const row: ListedJob = { ...known, name: title, state: undefined, ...(await standing().catch(unknown)) };
      const isStopped = row.state === "waiting" && posted !== undefined && names.isStopped(posted);
      if (isStopped) return { ...row, state: "cancelled" };
      if (row.state === "waiting" && posted !== undefined)
        return { ...row, isComputed: await isComputed(context, posted, names).catch(() => false) };
      const isReadable = ENDED.includes(row.state) && found?.isPrivate !== true;
      return { ...row, failed: isReadable && reports ? await failedTasks(reports, job, signal) : undefined };
    }),
  );
}

async function isComputed(context: Context, job: Job, names: Names): Promise<boolean> {
  const { signal } = context;
  const [state, now] = await Promise.all([job.state({ signal }), chainTime(job.client, signal)]);
  return isComputedUnclaimed(context, job.client, state, { names, now });
}

/** Undefined if storage does not tell in time. */
async function failedTasks(reports: JobReports, { id }: PastJob, signal: AbortSignal): Promise<number | undefined> {
  const limited = AbortSignal.any([signal, AbortSignal.timeout(FAILURES_MS)]);
  const tally = (await reports.read(id, limited).catch(() => undefined))?.tally;
  return tally === undefined || (tally.failed === 0 && tally.finished > 0) ? undefined : tally.failed;
}

function stateText({ state, failed, isComputed, batches }: JobRow): string {
  if (failed) return `${state === "done" ? "" : `${state}, `}${failed} failed`;
  if (isComputed) return "running";
  // The chain does not tell a cancellation from a run that closed its job.
  return state === "cancelled" && batches !== undefined ? "closed" : (state ?? "unknown");
}

/** Columns of a terminal that the list takes at most. */
const WIDTH = 100;
const GAP = "  ";

/** The columns of `conun job list` after job and name, which takes what they leave. */
const COLUMNS: Columns<JobRow> = {
  state: stateText,
  posted: ({ postedAt }) => timeText(postedAt),
  tasks: ({ tasks }) => tasks,
  batches: (job) =>
    job.batches === undefined ? "-" : `${(job.settledBatches ?? 0n) + (job.refundedBatches ?? 0n)}/${job.batches}`,
  budget: ({ funded }) => (funded === undefined ? "-" : amountText(funded)),
  spent: ({ spent }) => amountText(spent),
};

const { batches: _batches, budget: _budget, spent: _spent, ...PLAIN_COLUMNS } = COLUMNS;
const LAB_COLUMNS: Columns<JobRow> = { ...PLAIN_COLUMNS, "thread-hours": ({ spent }) => threadHoursFigure(spent) };

const CLOSED = "closed: cancelled, or finished by computing the remaining batches on the requester's machine";

/** A millionth of a CON: smaller amounts are too wide for a column. */
const LEAST = 10n ** 12n;

const amountText = (wei: bigint): string => (wei > 0n && wei < LEAST ? `<${roughCon(LEAST)}` : roughCon(wei));

/** A row for each job, and below it what is too long for a column, and the jobs that belong to it. */
export function describeJobs(
  all: readonly JobRow[],
  { requesters, isLab = false }: { readonly requesters: boolean; readonly isLab?: boolean },
): string {
  const columns = isLab ? LAB_COLUMNS : COLUMNS;
  const ids = new Set(all.map(({ id }) => id));
  const isNested = ({ parent }: JobRow): boolean => parent !== undefined && ids.has(parent);
  const withChildren = (one: JobRow): JobRow[] => [one, ...all.filter(({ parent }) => parent === one.id).reverse()];
  const jobs = all.filter((one) => !isNested(one)).flatMap(withChildren);
  const job = (one: JobRow): string => `${isNested(one) ? GAP : ""}${shortId(one.id)}`;
  const taken = Math.max(
    ...table(jobs, { job, ...columns })
      .split("\n")
      .map((line) => line.length),
  );
  const room = WIDTH - taken - GAP.length;
  const shown = (one: JobRow): string => fitted(one.role ?? one.name ?? one.program ?? "unknown", room);
  const [titles, ...rows] = table(jobs, { job, name: shown, ...columns }).split("\n");
  const notesOf = ({ name, requester, user = requester, guarantee, parent, streamJobs }: JobRow): string[] => [
    ...(streamJobs === undefined ? [] : [`${GAP}a task stream of ${count(streamJobs, "job")}`]),
    ...(parent === undefined ? [] : [`${GAP}belongs to ${shortId(parent)}`]),
    ...(guarantee === undefined || (isLab && !guarantee.isPrivate)
      ? []
      : [`${GAP}${isLab ? "private" : guarantee.summary}`]),
    ...(name === undefined || fitted(name, room) === fitted(name, WIDTH)
      ? []
      : [`${GAP}${fitted(name, WIDTH - GAP.length)}`]),
    ...(requesters ? [`${GAP}by ${user}`] : []),
  ];
  const lines = jobs.flatMap((one, index) => [rows[index], ...(isNested(one) ? [] : notesOf(one))]);
  const legend = jobs.some((one) => stateText(one) === "closed") ? ["", CLOSED] : [];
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
