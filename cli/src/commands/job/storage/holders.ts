/** The jobs that hold files, and which of them may be freed. */
import { type Address, type Client, failure, getJobState, type PostedJob, progressOf } from "@conun/sdk";
import { type HeldJob, mapAtOnce, NO_JOB } from "@conun/sdk/internal/pools";
import { chainTime, Families, type JobRole, type JobSummary, postingsIn } from "@conun/sdk/internal/status";
import { cliError } from "../../../errors.ts";
import { COMMAND } from "../../../name.ts";
import { shortId } from "../job-id.ts";

export interface Holder extends HeldJob {
  /** The job that the user posted, which may be this one. */
  readonly root: string;
  readonly role?: JobRole | undefined;
  /** Of the root together with its checks, backups and retries. */
  readonly state: "running" | "ended" | "not posted";
  /** What a lab's scheduler holds beside the files, with the number of results that nobody has fetched. */
  readonly results?: Pick<JobSummary, "user" | "isOwn"> & { readonly bytes: number; readonly unfetched: number };
}

interface Search {
  readonly owner: Address;
  readonly storage: readonly string[];
  readonly signal: AbortSignal;
}

const READS_AT_ONCE = 8;

async function postedHolders(
  client: Client,
  held: readonly HeldJob[],
  { owner, storage, signal }: Search,
): Promise<Holder[]> {
  const postings = await postingsIn(client, owner, { fromBlock: 0, signal });
  const families = new Families(client, storage);
  families.tree.add(postings);
  const now = await chainTime(client, signal);
  const kin = await mapAtOnce(READS_AT_ONCE, held, async (one) => {
    const posted = postings.find(({ jobId }) => jobId === one.job);
    return posted === undefined ? [] : [{ one, posted, ...(await families.kinshipOf(posted, signal)) }];
  });
  const isRunning = async ({ jobId, log }: PostedJob): Promise<boolean> =>
    !progressOf(await getJobState(client, { jobId, fromBlock: log.blockNumber, signal }), now).done;
  const holders: Holder[] = [];
  for (const [root, members] of Map.groupBy(kin.flat(), (member) => member.root)) {
    const ids = new Set([root.jobId, ...families.tree.descendantsOf(root).map(({ job }) => job.jobId)]);
    const family = postings.filter(({ jobId }) => ids.has(jobId));
    const runs = (await mapAtOnce(READS_AT_ONCE, family, isRunning)).includes(true);
    const awaitsJob = members.some(({ posted, role }) => role === "trial" && posted === root);
    const state = runs ? "running" : awaitsJob ? "not posted" : "ended";
    members.sort((a, b) => Number(b.posted === root) - Number(a.posted === root));
    for (const { one, role } of members) holders.push({ ...one, root: root.jobId, role, state });
  }
  return holders;
}

/** @param markets A client for each market in which the jobs may be. */
export async function holdersOf(
  markets: readonly Client[],
  held: readonly HeldJob[],
  search: Search,
): Promise<Holder[]> {
  const posted = (await Promise.all(markets.map((client) => postedHolders(client, held, search)))).flat();
  // While a trial runs, the other inputs of its job are only uploads.
  const isTrying = posted.some(({ job, root, role, state }) => role === "trial" && job === root && state === "running");
  const others = held
    .filter(({ job }) => !posted.some((one) => one.job === job))
    .map(
      (one): Holder => ({ ...one, root: one.job, state: one.job === NO_JOB && isTrying ? "running" : "not posted" }),
    );
  return [...posted, ...others];
}

/** The holders that these id prefixes mean, with the jobs that belong to them; all if there is no prefix. */
export function namedHolders(holders: readonly Holder[], names: readonly string[]): readonly Holder[] {
  if (names.length === 0) return holders;
  const ids = [...new Set(holders.flatMap(({ job, root }) => [job, root]))];
  const meant = names.map((name) => {
    const digits = name.toLowerCase().replace(/^0x/, "");
    const found = ids.filter((id) => id === name || (digits !== "" && id.startsWith(`0x${digits}`)));
    if (found.length === 1) return found[0];
    if (found.length > 1) throw cliError("JOB_AMBIGUOUS", `${found.length} jobs begin with 0x${digits}.`);
    const hint = `\`${COMMAND} job storage\` lists those that do.`;
    throw failure("JOB_UNKNOWN", `You have no job ${JSON.stringify(name)} that holds files.`, { hint });
  });
  return holders.filter(({ job, root }) => meant.includes(job) || meant.includes(root));
}

/** What is not posted is freed only by name, because another command may be about to post it. */
export function holdersToFree(holders: readonly Holder[], areNamed: boolean): readonly Holder[] {
  if (!areNamed) return holders.filter(({ state }) => state === "ended");
  const running = holders.find(({ state }) => state === "running");
  if (running === undefined) return holders;
  const hint = `Wait until it has ended, or stop it with \`${COMMAND} job cancel\`.`;
  throw cliError("USAGE", `A running job needs the files of ${shortId(running.root)}. Nothing was freed.`, { hint });
}
