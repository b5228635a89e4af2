import { contractAddress } from "../../client/address.ts";
import type { Client } from "../../client/client.ts";
import { readContract } from "../../client/read.ts";
import type { Address } from "../../protocol/primitives.ts";
import { LONGEST_QUEUE } from "../../protocol/queue.ts";
import { resolverAt } from "../events.ts";
import { moveGasOf, type ResolverGas } from "../game/cost.ts";
import type { MoveGas } from "../game/play.ts";

/** Which resolver is asked; the deployment's game if left out. */
interface Asked {
  readonly resolver?: Address | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** The resolver of an outdated market may not tell its gas. These are the figures of `cancun`, with which its open games end. */
const OUTDATED_GAS: ResolverGas = {
  defence: 930_000n,
  open: 235_000n,
  divide: 104_000n,
  answer: 275_000n,
  newWord: 22_100n,
  dataByte: 16n,
};

/** What resolvers said, by address: it never changes. */
const told = new WeakMap<Client, Map<string, ResolverGas>>();

/** The gas that a resolver was deployed with. */
export async function resolverGas(client: Client, { resolver, signal }: Asked): Promise<ResolverGas> {
  if (client.deployment.isOutdated) return OUTDATED_GAS;
  const at = resolverAt(resolver);
  const address = contractAddress(client, at);
  const known = told.get(client) ?? new Map<string, ResolverGas>();
  told.set(client, known);
  const before = known.get(address);
  if (before !== undefined) return before;
  const values = await readContract(client, at, "gasParameters", [], { signal });
  const gas = Object.fromEntries(Object.entries(values).map(([name, value]) => [name, BigInt(value)])) as ResolverGas;
  known.set(address, gas);
  return gas;
}

/**
 * Seconds that all that an owner has to defend adds to a clock at most. Undefined on an outdated market.
 *
 * @example
 * const seconds = await getLongestQueue(client);
 */
export async function getLongestQueue({ deployment }: Client, _parameters: Asked = {}): Promise<number | undefined> {
  return deployment.isOutdated ? undefined : LONGEST_QUEUE;
}

/**
 * Upper estimates of the gas of moves on a resolver's chain, by what it was deployed with.
 *
 * @throws ConunError `RESOLVER_MISSING`, `CHAIN_UNAVAILABLE`.
 *
 * @example
 * const { open } = await getMoveGas(client);
 */
export async function getMoveGas(client: Client, parameters: Asked = {}): Promise<MoveGas> {
  return moveGasOf(await resolverGas(client, parameters));
}
