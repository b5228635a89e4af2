import { hexlify, randomBytes } from "ethers";
import { requireEvent } from "../client/actions/event.ts";
import { getJob, refund } from "../client/actions/market/jobs.ts";
import { getBalance } from "../client/actions/token.ts";
import { contractAddress } from "../client/address.ts";
import type { Client } from "../client/client.ts";
import { eventsNamed } from "../client/events/logs.ts";
import { type ReadOptions, readContract } from "../client/read.ts";
import { chainTime } from "../client/time.ts";
import { type WriteOptions, type Written, writeContract } from "../client/write.ts";
import { failure } from "../errors/failure.ts";
import type { JobSpec } from "../protocol/market.ts";
import { type Address, type Hex, type JobId, NOBODY, ZERO_HASH } from "../protocol/primitives.ts";
import { noticeOf } from "../requester/track/sponsoring.ts";
import { allow } from "./assets.ts";

/** A research project. What it pays for pays no fees. */
export interface Project {
  readonly id: Hex;
  /** Says who belongs to it. */
  readonly lead: Address;
  /** What it is, or where to read it: a stranger's text. */
  readonly about: string;
  /** Whether it is approved now, and not suspended. */
  readonly active: boolean;
  /** When its approval ends, in unix seconds; 0: it has none. */
  readonly until: number;
  /** Its part of each month's grants, in millionths. */
  readonly weight: number;
  /** Where its money is. */
  readonly pot: Address;
  /** Wei of CON that it has. */
  readonly funds: bigint;
}

/**
 * All projects that were registered, in order.
 * @param options `known`: what a subgraph says of them, for instance; past events are not looked through then.
 * @throws ConunError `DEPLOYMENT_UNKNOWN` where there is no research fund.
 * @example const active = (await getProjects(client)).filter((project) => project.active);
 */
export async function getProjects(
  client: Client,
  { known, ...options }: ReadOptions & { readonly known?: readonly Pick<Project, "id" | "about">[] | undefined } = {},
): Promise<readonly Project[]> {
  const span = { fromBlock: client.deployment.block, toBlock: options.block, signal: options.signal };
  const found = [...(known ?? [])];
  if (known === undefined) {
    for await (const event of eventsNamed(client, "research", ["ProjectRegistered"], [], span)) found.push(event);
  }
  return Promise.all(found.map((one) => readProject(client, one, options)));
}

/**
 * One project.
 * @throws ConunError `ARGUMENT_INVALID` for an id that nobody registered.
 */
export async function getProject(
  client: Client,
  { id, ...options }: ReadOptions & { readonly id: Hex },
): Promise<Project & { /** Who may post jobs for it. */ readonly members: readonly Address[] }> {
  const span = { fromBlock: client.deployment.block, toBlock: options.block, signal: options.signal };
  for await (const event of eventsNamed(client, "research", ["ProjectRegistered"], [[id]], span)) {
    const members = new Set<Address>();
    for await (const { requester, member } of eventsNamed(client, "research", ["MemberSet"], [[id]], span)) {
      if (member) members.add(requester);
      else members.delete(requester);
    }
    return { ...(await readProject(client, event, options)), members: [...members] };
  }
  throw failure("ARGUMENT_INVALID", `There is no project ${id} on chain ${client.chainId}.`);
}

async function readProject(
  client: Client,
  { id, about }: { readonly id: Hex; readonly about: string },
  options: ReadOptions,
): Promise<Project> {
  const [{ lead, until, weight, pot }, active] = await Promise.all([
    readContract(client, "research", "project", { id }, options),
    readContract(client, "research", "isActive", { id }, options),
  ]);
  const funds = await getBalance(client, { address: pot, ...options });
  return { id, lead, about, active, until, weight, pot, funds };
}

/**
 * Registers a project that the client's account leads. Governance approves it.
 * `about` says what it is, or where to read it; 4,096 bytes at most.
 * @example const { id } = await registerProject(client, { about: "https://folding.example" });
 */
export async function registerProject(
  client: Client,
  parameters: WriteOptions & { readonly about: string; readonly salt?: Hex | undefined },
): Promise<Written<"research"> & { readonly id: Hex }> {
  if (parameters.about.trim() === "") throw failure("ARGUMENT_INVALID", "about: say what the project is.");
  const { about, salt = hexlify(randomBytes(32)) as Hex } = parameters;
  const written = await writeContract(client, "research", "register", { salt, about }, parameters);
  return { ...written, id: requireEvent(written.events, "ProjectRegistered").id };
}

/**
 * Says whether somebody may post jobs for a project; only its lead.
 * @throws ConunError ContractError `NotLead`.
 */
export function setMember(
  client: Client,
  parameters: WriteOptions & { readonly id: Hex; readonly requester: Address; readonly member: boolean },
): Promise<Written<"research">> {
  return writeContract(client, "research", "setMember", parameters, parameters);
}

/**
 * Gives CON to an active project, or to all if `id` is left out.
 * @throws ConunError ContractError `ProjectNotActive`, `ERC20InsufficientBalance`.
 * @example await donate(client, { id, amount: con("100") });
 */
export async function donate(
  client: Client,
  parameters: WriteOptions & { readonly id?: Hex | undefined; readonly amount: bigint },
): Promise<Written<"research">> {
  const { id = ZERO_HASH, amount } = parameters;
  const spender = contractAddress(client, "research");
  await allow(client, { asset: client.deployment.token, spender, amount }, parameters);
  return writeContract(client, "research", "donate", { id, amount }, parameters);
}

/**
 * Announces that a project pays for a job of its; members only. Three days later {@link paySponsorship} adds it to the
 * budget; a `Job` that its requester waits for does that by itself. The job is judged by proofs, and pays by steps alone.
 * @throws ConunError ContractError `ProjectNotActive`, `NotMember`, `JobNotSponsorable`, `PotTooSmall`,
 * `TooManySponsorships`.
 */
export async function sponsorJob(
  client: Client,
  parameters: WriteOptions & { readonly spec: JobSpec; readonly amount: bigint },
): Promise<Written<"research">> {
  if (parameters.spec.project === ZERO_HASH) throw failure("ARGUMENT_INVALID", "The job belongs to no project.");
  return writeContract(client, "research", "sponsor", parameters, parameters);
}

/** What a project has announced for a job, and not paid yet. */
export interface Sponsorship {
  readonly jobId: JobId;
  /** Wei of CON. */
  readonly waiting: bigint;
  /** From when it can be paid, in unix seconds. */
  readonly readyAt: number;
  /** Whether that time has come on the chain. */
  readonly isDue: boolean;
}

/**
 * What a project is going to pay for jobs that are open.
 * @param parameters `known`: the jobs to ask about; past events are not looked through then.
 * @example for (const { jobId, waiting, readyAt } of await getSponsorships(client, { id })) review(jobId);
 */
export async function getSponsorships(
  client: Client,
  {
    id,
    known,
    signal,
  }: Pick<ReadOptions, "signal"> & { readonly id: Hex; readonly known?: readonly JobId[] | undefined },
): Promise<readonly Sponsorship[]> {
  if ((await noticeOf(client, signal)) === 0) return [];
  const jobs = new Set(known);
  if (known === undefined) {
    const span = { fromBlock: client.deployment.block, signal };
    for await (const { jobId } of eventsNamed(client, "research", ["SponsorshipAnnounced"], [[id]], span))
      jobs.add(jobId);
  }
  const now = await chainTime(client, signal);
  const found = await Promise.all(
    [...jobs].map(async (jobId) => {
      const { waiting, readyAt, deadline } = await readContract(
        client,
        "research",
        "sponsorship",
        { jobId },
        { signal },
      );
      const waits = waiting > 0n && now < deadline && (await getJob(client, { jobId, signal })).seed !== 0;
      return waits ? [{ jobId, waiting, readyAt, isDue: now >= readyAt }] : [];
    }),
  );
  return found.flat();
}

/**
 * Has a project pay what it announced for a job, once the notice is over; anyone may call. A project pays a quarter of its
 * money in seven days at most: the rest waits for a later call.
 * @returns `amount`: wei that were paid now.
 * @throws ConunError ContractError `SponsorshipNotAnnounced`, `SponsorshipNotDue`, `PotPaceExceeded`, `ProjectNotActive`.
 */
export async function paySponsorship(
  client: Client,
  parameters: WriteOptions & { readonly spec: JobSpec },
): Promise<Written<"research"> & { readonly amount: bigint }> {
  await requireNotice(client, parameters.signal);
  const written = await writeContract(client, "research", "pay", parameters, parameters);
  return { ...written, amount: requireEvent(written.events, "JobSponsored").amount };
}

/**
 * Takes back what was announced for a job, and closes the job if the project has paid for it; lead, council or timelock.
 * @throws ConunError ContractError `SponsorshipNotAnnounced`, `NotLead`.
 */
export async function cancelSponsorship(
  client: Client,
  parameters: WriteOptions & { readonly jobId: JobId },
): Promise<Written<"research">> {
  await requireNotice(client, parameters.signal);
  return writeContract(client, "research", "cancel", parameters, parameters);
}

/**
 * Stops a project until votes approve it again: nothing that it announced is paid, and the jobs that it paid for are
 * closed. Council or timelock.
 * @throws ConunError ContractError `NotCouncil`.
 */
export function suspendProject(
  client: Client,
  parameters: WriteOptions & { readonly id: Hex },
): Promise<Written<"research">> {
  return writeContract(client, "research", "suspend", parameters, { gasLimit: SUSPENSION_GAS, ...parameters });
}

/** Enough for as many jobs as a project can have. An estimate is too low once its lead is faster with some more. */
const SUSPENSION_GAS = 4_000_000n;

async function requireNotice(client: Client, signal: AbortSignal | undefined): Promise<void> {
  if ((await noticeOf(client, signal)) > 0) return;
  throw failure("ARGUMENT_INVALID", "Nothing is announced on this network: a project pays when it sponsors a job.");
}

/**
 * Brings back to a project what a closed job of its did not spend; anyone may call.
 * @returns Wei that came back.
 * @throws ConunError ContractError `JobNotClosed`, `NothingToRefund`.
 */
export async function reclaimGrant(
  client: Client,
  parameters: WriteOptions & { readonly spec: JobSpec },
): Promise<{ readonly amount: bigint }> {
  const { pot } = await readContract(client, "research", "project", { id: parameters.spec.project });
  if (pot === NOBODY) throw failure("ARGUMENT_INVALID", "The job belongs to no project.");
  return refund(client, { ...parameters, payer: pot });
}

/**
 * Pays this month's grants out of the common pot; anyone may call, once a month.
 * @throws ConunError ContractError `AlreadyGranted`.
 */
export function payGrants(client: Client, options: WriteOptions = {}): Promise<Written<"research">> {
  return writeContract(client, "research", "grant", {}, options);
}
