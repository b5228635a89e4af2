import { getOwnerOf } from "../client/actions/registry/operators.ts";
import type { Client } from "../client/client.ts";
import { type ReadOptions, readContract } from "../client/read.ts";
import { type WriteOptions, type Written, writeContract } from "../client/write.ts";
import { labMachinesOf } from "../extensions/client.ts";
import { type Address, address, sameAddress } from "../protocol/primitives.ts";
import { getPoolsContract } from "./contract.ts";
import { decodeWorkerProfile, encodeWorkerProfile, type WorkerProfile } from "./profile.ts";
import { getPoolMembers, type PoolParameters } from "./read.ts";

/** A worker machine of a pool's member. */
export interface PoolWorker {
  readonly owner: Address;
  readonly operator: Address;
  readonly profile: WorkerProfile;
}

/** Profiles that one request reads: at most 3 million gas. */
const PROFILES_PER_CALL = 32;
/** Members whose workers are read at the same time. */
const PARALLEL_MEMBERS = 16;

const chunks = <T>(items: readonly T[], size: number): T[][] =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, index) => items.slice(index * size, (index + 1) * size));

/**
 * Publishes the profile of the signer, which must be an authorised operator. `profile: undefined` withdraws it.
 *
 * @throws ConunError `POOLS_UNSUPPORTED`, `ARGUMENT_INVALID`, ContractError `OperatorWithoutOwner`, `TooManyProfiles`.
 * @example await setWorkerProfile(client, { profile: { publicKey } });
 */
export async function setWorkerProfile(
  client: Client,
  parameters: WriteOptions & { readonly profile: WorkerProfile | undefined },
): Promise<Written<"pools">> {
  const profile = parameters.profile === undefined ? "0x" : encodeWorkerProfile(parameters.profile);
  return writeContract(client, await getPoolsContract(client, parameters), "setProfile", { profile }, parameters);
}

/**
 * The profile that an operator published for its current owner; undefined if it has no valid one.
 *
 * @throws ConunError `POOLS_UNSUPPORTED`.
 * @example const profile = await getWorkerProfile(client, { operator });
 */
export async function getWorkerProfile(
  client: Client,
  { operator, ...options }: ReadOptions & { readonly operator: Address },
): Promise<WorkerProfile | undefined> {
  const owner = await getOwnerOf(client, { operator, ...options });
  return owner && (await readWorkers(client, owner, [operator], options))[0]?.profile;
}

/**
 * The workers of a pool's members that are authorised and have published a valid profile, and a trusted lab's machines among
 * them. They need not be online.
 *
 * @throws ConunError `POOL_UNKNOWN`, `POOLS_UNSUPPORTED`.
 * @example const withGpus = (await getPoolWorkers(client, { pool: 3 })).filter(({ profile }) => profile.containers?.gpus.length);
 */
export async function getPoolWorkers(client: Client, parameters: PoolParameters): Promise<PoolWorker[]> {
  const [contract, members, machines] = await Promise.all([
    getPoolsContract(client, parameters),
    getPoolMembers(client, parameters),
    labMachinesOf(client, parameters.signal),
  ]);
  const workersOf = async (owner: Address): Promise<PoolWorker[]> => {
    const { operator, profile } = machines.find((machine) => sameAddress(machine.owner, owner)) ?? {};
    if (operator && profile) return [{ owner, operator: address(operator), profile }];
    const operators = await readContract(client, contract, "operatorsOf", { owner }, parameters);
    return readWorkers(client, owner, operators, parameters);
  };
  const workers: PoolWorker[] = [];
  for (const owners of chunks(members, PARALLEL_MEMBERS)) {
    workers.push(...(await Promise.all(owners.map(workersOf))).flat());
  }
  return workers;
}

async function readWorkers(
  client: Client,
  owner: Address,
  all: readonly Address[],
  options: ReadOptions,
): Promise<PoolWorker[]> {
  const contract = await getPoolsContract(client, options);
  const workers: PoolWorker[] = [];
  for (const operators of chunks(all, PROFILES_PER_CALL)) {
    const stored = await readContract(client, contract, "profilesOf", { owner, operators }, options);
    operators.forEach((operator, index) => {
      const profile = decodeWorkerProfile(stored[index] ?? "0x");
      if (profile !== undefined) workers.push({ owner, operator, profile });
    });
  }
  return workers;
}
