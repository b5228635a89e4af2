import { assignmentId } from "@conun/vm";
import { AbiCoder, id, keccak256 } from "ethers";
import { getAssignment, getBatch, getResultRoot } from "../client/actions/market/batches.ts";
import { getJobSpec } from "../client/actions/market/getJobSpec.ts";
import { numbered } from "../client/actions/parameters.ts";
import type { Client } from "../client/client.ts";
import { eventsNamed } from "../client/events/logs.ts";
import { type ReadOptions, readContract } from "../client/read.ts";
import { chainTime } from "../client/time.ts";
import { signing, type WriteOptions, writeContract } from "../client/write.ts";
import { isContractError } from "../errors/contracts.ts";
import { answered } from "../errors/revert.ts";
import { compiled } from "../protocol/abi/contracts.ts";
import { fromUnits } from "../protocol/amounts.ts";
import type { AssignmentRef } from "../protocol/dispute.ts";
import type { JobSpec } from "../protocol/market.ts";
import { type Address, type AllotmentId, type Hex, sameAddress } from "../protocol/primitives.ts";
import type { TxReceipt } from "../transactions/record.ts";

/** What an account can do about the reward for a result. */
export type RewardClaim = {
  /** Unix seconds at which the result's slash leaves quarantine; 0 where none rests. */
  readonly releaseAt: number;
} & (
  | { readonly kind: "none" }
  /** The result still stands, or its batch is not settled yet: ask again. */
  | { readonly kind: "waiting" }
  /** It has pledged the root on which the batch was settled. */
  | { readonly kind: "pledged"; readonly salt: Hex }
  /** The result is its own, and was right. */
  | { readonly kind: "right"; readonly spec: JobSpec }
);

/** CON in quarantine that are somebody's, as things stand. */
export interface RestingReward {
  readonly quarantineId: bigint;
  readonly beneficiary: Address;
  /** Wei. */
  readonly amount: bigint;
  /** Unix seconds from which on `burnQuarantined` pays it; 0 where the deployment does not tell. */
  readonly releaseAt: number;
}

const pledging = new WeakMap<Client, boolean>();

/** Whether the deployment knows pledges: earlier ones share a reward among all who had challenged. */
async function takesPledges(client: Client, signal: AbortSignal | undefined): Promise<boolean> {
  let known = pledging.get(client);
  if (known === undefined) {
    const code = await answered(client.provider.getCode(client.deployment.registry), "Reading the registry", signal);
    known = code.includes(compiled("registry").codec.getFunction("joinReward")?.selector.slice(2) ?? "");
    pledging.set(client, known);
  }
  return known;
}

const hashOf = (tag: string, types: string[], values: unknown[]): Hex =>
  keccak256(AbiCoder.defaultAbiCoder().encode(["bytes32", ...types], [id(`conun/v1/${tag}`), ...values])) as Hex;

/** The salt is made of the root, which only those have who know: so nothing has to be kept, and no key is asked for it. */
function pledgeOf({ chainId, deployment }: Client, ref: AssignmentRef, account: Address, root: Hex) {
  const { jobId, batch, slot, turn } = ref;
  const types = ["bytes32", "address", "bytes32"];
  const values = [assignmentId({ chainId, market: deployment.market, jobId, batch, slot, turn }), account, root];
  const salt = hashOf("pledge-salt", types, values);
  return { salt, commitment: hashOf("pledge", [...types, "bytes32"], [...values, salt]) };
}

/**
 * Commits the client's account to the right root of a batch, against a wrong result of it. Do it before challenging: the
 * reward is for those who did, half of it for the earliest. {@link claimRefutation} opens the pledge.
 *
 * @returns Undefined where nothing was sent: it was pledged before, or the deployment knows no pledges.
 * @throws ConunError `SIGNER_MISSING`, `CHAIN_UNAVAILABLE`, `GAS_TOO_LOW`.
 *
 * @example
 * await pledgeRoot(client, { jobId, batch: 0n, slot: 0, turn: 0, root: toHex(resultTree(leaves).root) });
 */
export async function pledgeRoot(
  client: Client,
  parameters: AssignmentRef & WriteOptions & { readonly root: Hex },
): Promise<TxReceipt | undefined> {
  const { root, signal } = parameters;
  const { commitment } = pledgeOf(client, parameters, signing(client).address, root);
  if (!(await takesPledges(client, signal))) return undefined;
  if ((await readContract(client, "market", "pledgeNumber", { commitment }, { signal })) !== 0n) return undefined;
  return (await writeContract(client, "market", "pledge", { commitment }, parameters)).receipt;
}

/**
 * Has the market reward only those who have pledged the right root where a result of an allocation is refuted for
 * silence: then nobody earns by asking its worker for answers until it is away. For its operator or owner, and for good.
 *
 * @returns Undefined where nothing was sent: it was done before, or the deployment knows no pledges.
 * @throws ConunError ContractError `NotAllotmentHolder`; `SIGNER_MISSING`, `CHAIN_UNAVAILABLE`, `GAS_TOO_LOW`.
 *
 * @example
 * await requirePledges(client, { allotmentId: await getAllotmentOf(client, { operator, market: resolver }) });
 */
export async function requirePledges(
  client: Client,
  parameters: WriteOptions & { readonly allotmentId: AllotmentId },
): Promise<TxReceipt | undefined> {
  const { allotmentId: id, signal } = parameters;
  if (!(await takesPledges(client, signal))) return undefined;
  if (await readContract(client, "market", "requiresPledges", { id }, { signal })) return undefined;
  return (await writeContract(client, "market", "requirePledges", { id }, parameters)).receipt;
}

/**
 * Says what an account can do about the reward for a result that it has pledged against, or that is its own.
 *
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 *
 * @example
 * const { kind } = await getRewardClaim(client, { jobId, batch: 0n, slot: 0, turn: 0, account });
 */
export async function getRewardClaim(
  client: Client,
  { account, signal, jobId, batch, slot, turn }: AssignmentRef & Pick<ReadOptions, "signal"> & { account: Address },
): Promise<RewardClaim> {
  const [ref, at] = [numbered({ jobId, batch, slot, turn }), { signal }];
  if (!(await takesPledges(client, signal))) return { kind: "none", releaseAt: 0 };
  // First: what stands now may be refuted by the next question, never the other way round.
  const held = await getAssignment(client, { ...ref, signal });
  if (held.turn === turn && held.status === "revealed") return { kind: "waiting", releaseAt: 0 };
  const quarantineId = await readContract(client, "market", "slashOf", ref, at);
  const resting = await readContract(client, "registry", "quarantined", { quarantineId }, at);
  const releaseAt = Number(resting.releaseAt);
  if (releaseAt === 0) return { kind: "none", releaseAt };
  const root = await getResultRoot(client, { ...ref, signal });
  if (root === undefined) {
    const { status } = await getBatch(client, { ...ref, signal });
    const isOver = status === "refunded" || (await chainTime(client, signal)) >= releaseAt;
    return { kind: isOver ? "none" : "waiting", releaseAt };
  }
  const { salt } = pledgeOf(client, ref, account, root);
  if (await passes(readContract(client, "market", "openPledge", { ...ref, account, salt }, at))) {
    return { kind: "pledged", salt, releaseAt };
  }
  const holders = await Promise.all([
    readContract(client, "registry", "allotmentOwner", [resting.allotmentId], at),
    readContract(client, "registry", "allotmentOperator", [resting.allotmentId], at),
  ]);
  if (!holders.some((holder) => sameAddress(holder, account))) return { kind: "none", releaseAt };
  const { spec } = await getJobSpec(client, { jobId, signal });
  const wasRight = await passes(readContract(client, "market", "vindicate", { ...ref, spec }, at));
  return wasRight ? { kind: "right", spec, releaseAt } : { kind: "none", releaseAt };
}

/** Whether the market would carry a call out. */
const passes = (call: Promise<unknown>): Promise<boolean> =>
  call.then(
    () => true,
    (error: unknown) => (isContractError(error) ? false : Promise.reject(error)),
  );

/**
 * Does what {@link getRewardClaim} finds for the client's account: opens its pledge, or has its own result paid that was
 * right after all. It keeps nothing: call it again for as long as it says `waiting`.
 *
 * @returns What was found, with the transaction if there was something to do.
 * @throws ConunError `SIGNER_MISSING`, `CHAIN_UNAVAILABLE`, `GAS_TOO_LOW`.
 *
 * @example
 * const { kind, releaseAt } = await claimRefutation(client, { jobId, batch: 0n, slot: 0, turn: 0 });
 */
export async function claimRefutation(
  client: Client,
  parameters: AssignmentRef & WriteOptions,
): Promise<RewardClaim & { readonly receipt?: TxReceipt }> {
  const { address: account } = signing(client);
  const claim = await getRewardClaim(client, { ...parameters, account });
  if (claim.kind === "none" || claim.kind === "waiting") return claim;
  const ref = numbered(parameters);
  try {
    const { receipt } = await (claim.kind === "pledged"
      ? writeContract(client, "market", "openPledge", { ...ref, account, salt: claim.salt }, parameters)
      : writeContract(client, "market", "vindicate", { ...ref, spec: claim.spec }, parameters));
    return { ...claim, receipt };
  } catch (error) {
    // Another program of the account may have been faster.
    const now = await getRewardClaim(client, { ...parameters, account });
    if (now.kind === "none") return now;
    throw error;
  }
}

/**
 * Rewards for refuted results that rest for some accounts and were not paid yet.
 *
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 *
 * @example
 * for (const { quarantineId } of await getRestingRewards(client, { accounts })) await burnQuarantined(client, { quarantineId });
 */
export async function getRestingRewards(
  client: Client,
  parameters: Pick<ReadOptions, "signal"> & {
    readonly accounts: readonly Address[];
    /** A block before the refutations; the deployment's if left out. */
    readonly fromBlock?: number | undefined;
  },
): Promise<RestingReward[]> {
  const { accounts, fromBlock = client.deployment.block, signal } = parameters;
  const found = new Map<bigint, RestingReward>();
  const names = ["RewardAssigned", "RewardPaid", "QuarantineRestored"] as const;
  for await (const event of eventsNamed(client, "registry", names, [], { fromBlock, signal })) {
    const { quarantineId, units } = event;
    found.delete(quarantineId);
    if (event.name !== "RewardAssigned" || units === 0n) continue;
    const { beneficiary } = event;
    if (!accounts.some((account) => sameAddress(account, beneficiary))) continue;
    found.set(quarantineId, { quarantineId, beneficiary, amount: fromUnits(units), releaseAt: 0 });
  }
  if (!(await takesPledges(client, signal))) return [...found.values()];
  return Promise.all(
    [...found.values()].map(async (one) => {
      const { reward, releaseAt } = await readContract(client, "registry", "quarantined", one, { signal });
      return { ...one, amount: fromUnits(reward), releaseAt: Number(releaseAt) };
    }),
  );
}
