import { requireEvent } from "../client/actions/event.ts";
import type { Client } from "../client/client.ts";
import type { FunctionName } from "../client/read.ts";
import { signing, type WriteOptions, type Written, writeContract } from "../client/write.ts";
import { failure } from "../errors/failure.ts";
import { type Address, address, NOBODY } from "../protocol/primitives.ts";
import { getPoolsContract } from "./contract.ts";
import { poolId } from "./read.ts";
import { type PoolReference, poolName } from "./reference.ts";

/** Parameters of a change to one pool. */
export interface ChangePoolParameters extends WriteOptions {
  readonly pool: PoolReference;
}

/** Parameters of {@link addPoolMember} and {@link removePoolMember}. */
export interface PoolMemberParameters extends ChangePoolParameters {
  /** One stake owner, or several for a single transaction. */
  readonly owner: Address | readonly Address[];
}

/** Owners in one transaction; more could exceed a chain's gas limit. */
const MAX_OWNERS = 100;

function ownerList(given: Address | readonly Address[]): Address[] {
  const owners = [...new Set([given].flat().map((owner) => address(owner, "owner")))];
  if (owners.length <= MAX_OWNERS) return owners;
  throw failure("ARGUMENT_INVALID", `One call takes at most ${MAX_OWNERS} owners, not ${owners.length}.`);
}

async function change(
  client: Client,
  name: FunctionName<"pools">,
  args: readonly unknown[],
  parameters: ChangePoolParameters,
): Promise<Written<"pools">> {
  signing(client);
  const pool = await poolId(client, { pool: parameters.pool, signal: parameters.signal });
  return writeContract(client, await getPoolsContract(client, parameters), name, [pool, ...args], parameters);
}

/**
 * Creates a pool that the signer manages, and returns its number as `pool`.
 *
 * @throws ConunError `POOLS_UNSUPPORTED`, `ARGUMENT_INVALID`, ContractError `PoolNameTaken`.
 * @example const { pool } = await createPool(client, { name: "lab", members: [owner] });
 */
export async function createPool(
  client: Client,
  parameters: WriteOptions & { readonly name: string; readonly members?: readonly Address[] | undefined },
): Promise<Written<"pools"> & { readonly pool: number }> {
  const args = { name: poolName(parameters.name), owners: ownerList(parameters.members ?? []) };
  const written = await writeContract(client, await getPoolsContract(client, parameters), "create", args, parameters);
  return { ...written, pool: requireEvent(written.events, "PoolCreated").pool };
}

/**
 * Adds stake owners to a pool that the signer manages. Existing members are skipped.
 *
 * @throws ConunError `POOL_UNKNOWN`, ContractError `NotPoolManager`, `PoolFull`.
 * @example await addPoolMember(client, { pool: "lab", owner });
 */
export async function addPoolMember(client: Client, parameters: PoolMemberParameters): Promise<Written<"pools">> {
  return change(client, "add", [ownerList(parameters.owner)], parameters);
}

/**
 * Removes members, as the manager or as the member itself. They finish the batches that they hold, and are paid.
 *
 * @throws ConunError `POOL_UNKNOWN`, ContractError `NotPoolManager`, `NotPoolMember`.
 * @example await removePoolMember(client, { pool: "lab", owner });
 */
export async function removePoolMember(client: Client, parameters: PoolMemberParameters): Promise<Written<"pools">> {
  return change(client, "remove", [ownerList(parameters.owner)], parameters);
}

/**
 * Offers a pool's management to an account, which takes it with {@link acceptPool}. `to: undefined` withdraws the offer.
 *
 * @throws ConunError `POOL_UNKNOWN`, ContractError `NotPoolManager`.
 * @example await offerPool(client, { pool: "lab", to: colleague });
 */
export async function offerPool(
  client: Client,
  parameters: ChangePoolParameters & { readonly to: Address | undefined },
): Promise<Written<"pools">> {
  return change(client, "offer", [address(parameters.to ?? NOBODY, "to")], parameters);
}

/**
 * Makes the signer the manager of a pool that was offered to it.
 *
 * @throws ConunError `POOL_UNKNOWN`, ContractError `PoolNotOffered`, `PoolNameTaken`.
 * @example await acceptPool(client, { pool: 3 });
 */
export function acceptPool(client: Client, parameters: ChangePoolParameters): Promise<Written<"pools">> {
  return change(client, "accept", [], parameters);
}
