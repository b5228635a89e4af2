/** What a deployment calls an address: one of its contracts, or one of its vaults; undefined for any other. */
export function partOf(address: string, deployment: object): string | undefined {
  const wanted = address.toLowerCase();
  const { vaults = {}, deployer: _, ...contracts } = deployment as { vaults?: object; deployer?: unknown };
  const isIt = ([, at]: readonly [string, unknown]): boolean => typeof at === "string" && at.toLowerCase() === wanted;
  return [...Object.entries(contracts), ...Object.entries(vaults)].find(isIt)?.[0];
}
