import type { getLabMachines, getNetworkPool } from "../pools/network-pool.ts";

export { drawAllowance } from "../access/allowance.ts";
export { wasStoppedByAdministrator } from "../access/stopped-jobs.ts";

/** A closed network's own pool. Its reader is loaded on demand. */
export const networkPoolOf: typeof getNetworkPool = async (client, signal) =>
  client.deployment.members && (await import("../pools/network-pool.ts")).getNetworkPool(client, signal);

/** The machines that have joined a closed network. */
export const labMachinesOf: typeof getLabMachines = async (client, signal) =>
  client.deployment.members ? (await import("../pools/network-pool.ts")).getLabMachines(client, signal) : [];
