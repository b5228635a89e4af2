import type { Client } from "../client/client.ts";
import { type ReadOptions, readContract } from "../client/read.ts";
import { failure } from "../errors/failure.ts";
import { networkPoolOf } from "../extensions/client.ts";
import { type Address, address, NOBODY, sameAddress } from "../protocol/primitives.ts";
import { getPoolsContract } from "./contract.ts";
import { type PoolReference, parsePoolReference, splitManager } from "./reference.ts";

/** A named group of stake owners. Only their workers can claim a job that names the pool. */
export interface Pool {
  /** From 1. */
  readonly id: number;
  /** Unique only among its manager's pools. */
  readonly name: string;
  readonly manager: Address;
  /** The account that was offered the management, and has not accepted yet. */
  readonly nextManager: Address | undefined;
  readonly memberCount: number;
}

/** Parameters of a read about one pool. */
export interface PoolParameters extends ReadOptions {
  readonly pool: PoolReference;
  /** The account among whose pools a name is looked up; the signer by default. */
  readonly manager?: Address | undefined;
}

/** Parameters of {@link listPools}. */
export interface ListPoolsParameters extends ReadOptions {
  /** Only pools that this account manages. */
  readonly manager?: Address | undefined;
  /** Only pools that have this stake owner as a member. */
  readonly member?: Address | undefined;
  /** The lowest pool number to return; 1 by default. */
  readonly from?: number | undefined;
  /** The most pools to return; all by default. */
  readonly limit?: number | undefined;
}

/** Pools that one request reads. */
const PAGE = 100;

async function readPools(client: Client, first: number, count: number, options: ReadOptions): Promise<Pool[]> {
  const pools = await readContract(client, await getPoolsContract(client, options), "list", { first, count }, options);
  return pools.map((pool) => ({ ...pool, nextManager: pool.nextManager === NOBODY ? undefined : pool.nextManager }));
}

/** The number of a pool. A name is one of the manager's pools, or else the network's own; a plain number is not looked up. */
export async function poolId(client: Client, parameters: PoolParameters): Promise<number> {
  const { pool, manager = client.address, ...options } = parameters;
  const expected = splitManager(pool);
  if (expected.manager !== undefined) {
    const found = await findPool(client, { ...options, pool: expected.pool });
    if (sameAddress(found.manager, expected.manager)) return found.id;
    throw failure("POOL_UNKNOWN", `Pool ${found.id} is managed by ${found.manager}, not by ${expected.manager}.`);
  }
  const name = parsePoolReference(pool);
  if (typeof name === "number") return name;
  const contract = await getPoolsContract(client, options);
  const id = manager === undefined ? 0 : await readContract(client, contract, "poolOf", { manager, name }, options);
  if (id !== 0) return id;
  const shared = await networkPoolOf(client, options.signal);
  if (shared?.name === name) return shared.id;
  const message =
    manager === undefined
      ? `The name "${name}" refers to a pool of the signer's, and there is no signer.`
      : `${manager} manages no pool named "${name}".`;
  throw failure("POOL_UNKNOWN", message, shared && { hint: `The network's pool is named ${shared.name}.` });
}

/**
 * Any pool by its number, or one of the signer's own or a closed network's by its name.
 *
 * @throws ConunError `POOL_UNKNOWN`, `POOLS_UNSUPPORTED`, `ARGUMENT_INVALID`.
 * @example const { id } = await findPool(client, { pool: "lab" });
 */
export async function findPool(client: Client, parameters: PoolParameters): Promise<Pool> {
  const id = await poolId(client, parameters);
  const [pool] = await readPools(client, id, 1, parameters);
  if (pool === undefined) throw failure("POOL_UNKNOWN", `There is no pool ${id}.`);
  return pool;
}

/**
 * The market's pools, ordered by number.
 *
 * @throws ConunError `POOLS_UNSUPPORTED`, `ARGUMENT_INVALID`.
 * @example const pools = await listPools(client, { member: owner });
 */
export async function listPools(client: Client, parameters: ListPoolsParameters = {}): Promise<Pool[]> {
  const { manager, member, from = 1, limit = Number.POSITIVE_INFINITY, ...options } = parameters;
  if (!(from >= 1 && limit >= 1)) throw failure("ARGUMENT_INVALID", "from and limit must be at least 1.");
  if (manager !== undefined) address(manager, "manager");
  const matches = async (pool: Pool): Promise<boolean> =>
    (manager === undefined || sameAddress(pool.manager, manager)) &&
    (member === undefined ||
      (pool.memberCount > 0 && (await isPoolMember(client, { ...options, pool: pool.id, owner: member }))));
  const found: Pool[] = [];
  for (let first = from; found.length < limit; first += PAGE) {
    const count = manager === undefined && member === undefined ? Math.min(PAGE, limit - found.length) : PAGE;
    const page = await readPools(client, first, count, options);
    const matching = await Promise.all(page.map(matches));
    found.push(...page.filter((_, index) => matching[index]));
    if (page.length < PAGE) break;
  }
  return found.slice(0, limit);
}

/**
 * The stake owners in a pool; at most 256.
 *
 * @throws ConunError `POOL_UNKNOWN`, `POOLS_UNSUPPORTED`, `ARGUMENT_INVALID`.
 * @example const owners = await getPoolMembers(client, { pool: 3 });
 */
export async function getPoolMembers(client: Client, parameters: PoolParameters): Promise<readonly Address[]> {
  const pool = await poolId(client, parameters);
  return readContract(client, await getPoolsContract(client, parameters), "membersOf", { pool }, parameters);
}

/**
 * Whether a stake owner's workers may claim the pool's jobs. False for a number that no pool has.
 *
 * @throws ConunError `POOL_UNKNOWN` for an unknown name, `POOLS_UNSUPPORTED`, `ARGUMENT_INVALID`.
 * @example const mayClaim = await isPoolMember(client, { pool: 3, owner });
 */
export async function isPoolMember(
  client: Client,
  parameters: PoolParameters & { readonly owner: Address },
): Promise<boolean> {
  const args = { pool: await poolId(client, parameters), owner: parameters.owner };
  return readContract(client, await getPoolsContract(client, parameters), "isMember", args, parameters);
}
