import type { Client } from "@conun/sdk";
import { availableQuota, getNetworkPool } from "@conun/sdk/internal/pools";

/** Whether jobs run on the network's own machines and within a compute quota. Such a job needs no confirmation. */
export async function isCoveredByQuota(client: Client, signal: AbortSignal): Promise<boolean> {
  return (await getNetworkPool(client, signal)) !== undefined && (await availableQuota(client, signal)) !== undefined;
}
