import type { Client } from "../../client.ts";
import { type ReadOptions, readContract } from "../../read.ts";
import { signing, type Written, writeContract } from "../../write.ts";
import { requireEvent } from "../event.ts";
import type { ReadParameters, WriteParameters } from "../parameters.ts";
import { signPermit } from "../token.ts";

/**
 * Stakes CON for an owner; the client's account pays and must have approved it to the registry.
 * @throws ConunError ContractError `AmountNotInUnits`, `AmountZero`, `ERC20InsufficientAllowance`, `ERC20InsufficientBalance`.
 * @example
 * await approve(client, { spender: client.deployment.registry, amount });
 * await stake(client, { amount });
 */
export function stake(client: Client, parameters: WriteParameters<"amount", "owner">): Promise<Written<"registry">> {
  const { owner = signing(client).address, amount } = parameters;
  return writeContract(client, "registry", "stake", { owner, amount }, parameters);
}

/**
 * Stakes CON of the client's account with a signed permit in place of an approval.
 * @throws ConunError ContractError `AmountNotInUnits`, `AmountZero`, `ERC2612ExpiredSignature`, `ERC20InsufficientBalance`.
 * @example await stakeWithPermit(client, { amount: con("100") });
 */
export async function stakeWithPermit(
  client: Client,
  parameters: WriteParameters<"amount", "deadline">,
): Promise<Written<"registry">> {
  const { amount, deadline } = parameters;
  await client.tx?.topUp?.(amount, parameters.signal);
  const permit = await signPermit(client, { spender: client.deployment.registry, amount, deadline });
  return writeContract(client, "registry", "stakeWithPermit", { amount, ...permit }, parameters);
}

/**
 * Begins to unbond free stake of the client's account.
 * @throws ConunError ContractError `InsufficientFreeStake`, `AmountZero`.
 * @example const { unbondingId, readyAt } = await unbond(client, { units: toUnits(con("10")) });
 */
export async function unbond(
  client: Client,
  parameters: WriteParameters<"units">,
): Promise<
  Written<"registry"> & {
    readonly unbondingId: bigint;
    /** Unix seconds. */
    readonly readyAt: number;
  }
> {
  const written = await writeContract(client, "registry", "unbond", parameters, parameters);
  const { unbondingId, readyAt } = requireEvent(written.events, "UnbondingStarted");
  return { ...written, unbondingId, readyAt };
}

/**
 * Pays unbonded stake out to its owner; anyone may call.
 * @throws ConunError ContractError `UnbondingNotReady`, `UnbondingUnknown`.
 * @example await withdrawUnbonded(client, { unbondingId: 0n });
 */
export function withdrawUnbonded(
  client: Client,
  parameters: WriteParameters<"unbondingId", "owner">,
): Promise<Written<"registry">> {
  const { owner = signing(client).address, unbondingId } = parameters;
  return writeContract(client, "registry", "withdrawUnbonded", { owner, unbondingId }, parameters);
}

/**
 * Burns what a slash put in quarantine, once its time is over; anyone may call.
 * @throws ConunError ContractError `QuarantineNotOver`, `QuarantineUnknown`.
 * @example await burnQuarantined(client, { quarantineId: 0n });
 */
export function burnQuarantined(
  client: Client,
  parameters: WriteParameters<"quarantineId">,
): Promise<Written<"registry">> {
  return writeContract(client, "registry", "burnQuarantined", parameters, parameters);
}

/** What {@link getAccount} gives. */
export interface GetAccountReturn {
  /** Units staked and not unbonding. */
  readonly stake: bigint;
  /** Units of them allocated to operators. */
  readonly allotted: bigint;
  /** Units that can be allocated or unbonded. */
  readonly free: bigint;
  /** Units that counted before the last change of stake. */
  readonly seasoned: bigint;
  /** Unix seconds of the last change of stake. */
  readonly changedAt: number;
}

/**
 * An owner's stake, in units (millionths of a CON).
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const { stake, free } = await getAccount(client, { owner });
 */
export async function getAccount(client: Client, parameters: ReadParameters<"owner">): Promise<GetAccountReturn> {
  const account = await readContract(client, "registry", "account", parameters, parameters);
  return { ...account, free: account.stake - account.allotted };
}

/**
 * Stake on its way out; zero units if there is none of this number.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const { readyAt } = await getUnbonding(client, { owner, unbondingId: 0n });
 */
export function getUnbonding(
  client: Client,
  parameters: ReadParameters<"owner" | "unbondingId">,
): Promise<{
  readonly units: bigint;
  /** Unix seconds. */
  readonly readyAt: number;
}> {
  return readContract(client, "registry", "unbonding", parameters, parameters);
}

/**
 * Sum of all accounts' stake, in units.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const units = await getTotalStake(client);
 */
export function getTotalStake(client: Client, parameters: ReadOptions = {}): Promise<bigint> {
  return readContract(client, "registry", "totalStake", [], parameters);
}

/**
 * Units of an owner's stake that count in a lottery whose seed was drawn at `since`.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const units = await getLotteryStake(client, { owner, since });
 */
export function getLotteryStake(client: Client, parameters: ReadParameters<"owner" | "since">): Promise<bigint> {
  return readContract(client, "registry", "lotteryStake", parameters, parameters);
}

/** What {@link getRegistryConstants} gives. */
export interface GetRegistryConstantsReturn {
  /** Wei of CON in one unit of stake. */
  readonly unit: bigint;
  /** Seconds that unbonding takes. */
  readonly unbonding: bigint;
  /** Seconds that slashed stake rests before it can be burned. */
  readonly quarantine: bigint;
}

/**
 * Numbers of the registry, fixed at deployment.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const { unbonding } = await getRegistryConstants(client);
 */
export async function getRegistryConstants(
  client: Client,
  parameters: ReadOptions = {},
): Promise<GetRegistryConstantsReturn> {
  const [unit, unbonding, quarantine] = await Promise.all([
    readContract(client, "registry", "UNIT", [], parameters),
    readContract(client, "registry", "UNBONDING", [], parameters),
    readContract(client, "registry", "QUARANTINE", [], parameters),
  ]);
  return { unit, unbonding, quarantine };
}

/**
 * What the registry owes in wei: stake, unbonding and quarantine.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const wei = await getRegistryLiabilities(client);
 */
export function getRegistryLiabilities(client: Client, parameters: ReadOptions = {}): Promise<bigint> {
  return readContract(client, "registry", "liabilities", [], parameters);
}
