import type { Client, ClientDeployment } from "../client/client.ts";
import { type ReadOptions, readContract } from "../client/read.ts";
import { failure } from "../errors/failure.ts";
import type { Address } from "../protocol/primitives.ts";

/** Whether the client's market has worker pools. Markets of version 1 do not. */
export const hasPools = ({ deployment }: Pick<Client, "deployment">): boolean => !deployment.isOutdated;

const addresses = new WeakMap<ClientDeployment, Address>();

/**
 * The market's `WorkerPools` contract, as `readContract` and `contractEvents` take it.
 *
 * @throws ConunError `POOLS_UNSUPPORTED`, `CHAIN_UNAVAILABLE`.
 */
export async function getPoolsContract(
  client: Client,
  { signal }: Pick<ReadOptions, "signal"> = {},
): Promise<{ readonly contract: "pools"; readonly address: Address }> {
  if (!hasPools(client)) throw failure("POOLS_UNSUPPORTED", "This market is of version 1, which has no worker pools.");
  const address = addresses.get(client.deployment) ?? (await readContract(client, "market", "pools", [], { signal }));
  addresses.set(client.deployment, address);
  return { contract: "pools", address };
}
