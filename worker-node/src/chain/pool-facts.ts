import { type Client, findPool, getPoolMembers } from "@conun/sdk";
import { formerManagerOf } from "@conun/sdk/internal/pools";
import type { JobAnnotations } from "../strategy/view.ts";

export type PoolFacts = Pick<JobAnnotations, "newManager"> & { readonly members: ReadonlySet<string> };

/** What a worker must know of a pool to judge its jobs. */
export async function readPoolFacts(client: Client, pool: number, signal: AbortSignal): Promise<PoolFacts> {
  const [members, found] = await Promise.all([
    getPoolMembers(client, { pool, signal }),
    findPool(client, { pool, signal }),
  ]);
  const hasChangedHands = (await formerManagerOf(client, found, signal)) !== undefined;
  return {
    members: new Set(members.map((member) => member.toLowerCase())),
    newManager: hasChangedHands ? found.manager.toLowerCase() : undefined,
  };
}
