import { NOT_LISTED, VAULT_NAMES, type VaultName } from "@conun/contracts/internal";
import type { Client } from "../client/client.ts";
import { type ReadOptions, readContract } from "../client/read.ts";
import { type WriteOptions, type Written, writeContract } from "../client/write.ts";
import { failure } from "../errors/failure.ts";
import type { Address } from "../protocol/primitives.ts";

/** A locked allocation of CON. Amounts are wei, times unix seconds. */
export interface Vault {
  readonly name: VaultName;
  readonly address: Address;
  /** Who receives what is released. */
  readonly beneficiary: Address;
  /** All that it ever held. */
  readonly total: bigint;
  readonly released: bigint;
  /** What can be released now. */
  readonly releasable: bigint;
  /** When its calendar begins and ends, at the latest: it counts from the listing. See {@link awaitsSale}. */
  readonly start: number;
  readonly end: number;
  /** When something is released first. */
  readonly first: number;
  /** Equal parts in which it comes; zero: it flows evenly. */
  readonly steps: number;
}

/**
 * Who holds what, and what unlocks when.
 * @throws ConunError `DEPLOYMENT_UNKNOWN` where there are no locked allocations.
 * @example for (const { name, releasable } of await getVaults(client)) console.log(name, formatCon(releasable));
 */
export function getVaults(client: Client, options: ReadOptions = {}): Promise<readonly Vault[]> {
  return Promise.all(VAULT_NAMES.map((name) => getVault(client, { name, ...options })));
}

/** One locked allocation, by its name. @throws ConunError `DEPLOYMENT_UNKNOWN`. */
export async function getVault(
  client: Client,
  { name, ...options }: ReadOptions & { readonly name: VaultName },
): Promise<Vault> {
  const address = vaultAddress(client, name);
  const vault = { contract: "vault", address } as const;
  const read = <N extends "owner" | "start" | "end" | "STEPS" | "releasedAndDue">(what: N) =>
    readContract(client, vault, what, [], options);
  const [beneficiary, start, end, steps, { released_: released, due: releasable }, held] = await Promise.all([
    read("owner"),
    read("start"),
    read("end"),
    read("STEPS"),
    read("releasedAndDue"),
    readContract(client, "token", "balanceOf", { account: address }, options),
  ]);
  const first = steps === 0n ? start : start + (end - start) / steps;
  const times = { start: Number(start), end: Number(end), first: Number(first), steps: Number(steps) };
  return { name, address, beneficiary, total: held + released, released, releasable, ...times };
}

/** Whether an allocation's calendar has no dates yet: the sale has failed, and no other follows it so far. */
export const awaitsSale = ({ start }: Pick<Vault, "start">): boolean => start >= NOT_LISTED;

/**
 * What of an allocation has vested by a time in unix seconds, released or not, as its contract counts.
 * @example const inAYear = vestedAt(vault, Date.now() / 1000 + 365 * 86_400);
 */
export function vestedAt(
  { total, start, end, steps }: Pick<Vault, "total" | "start" | "end" | "steps">,
  time: number,
): bigint {
  if (time < start) return 0n;
  if (time >= end) return total;
  const [passed, duration] = [BigInt(Math.floor(time) - start), BigInt(end - start)];
  if (steps === 0) return (total * passed) / duration;
  return (total * ((passed * BigInt(steps)) / duration)) / BigInt(steps);
}

/**
 * Sends what has vested to the allocation's beneficiary; anyone may call.
 * @example await releaseVault(client, { name: "team" });
 */
export function releaseVault(
  client: Client,
  parameters: WriteOptions & { readonly name: VaultName },
): Promise<Written<"vault">> {
  const vault = { contract: "vault", address: vaultAddress(client, parameters.name) } as const;
  return writeContract(client, vault, "release(address)", [client.deployment.token], parameters);
}

function vaultAddress({ chainId, deployment }: Client, name: VaultName): Address {
  const address = deployment.vaults?.[name];
  if (address !== undefined) return address;
  throw failure("DEPLOYMENT_UNKNOWN", `The deployment on chain ${chainId} names no locked allocations.`);
}
