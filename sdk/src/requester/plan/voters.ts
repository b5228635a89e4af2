import type { Client } from "../../client/client.ts";
import { failure } from "../../errors/failure.ts";
import { stakedOwners } from "./workers-at-work.ts";

/** Workers that must agree where no fraud proof stands behind a result, unless the requester names a number. */
export const DEFAULT_VOTERS = 2;

/**
 * @param members Those of the job's pool that can run it, if it has a pool.
 * @throws ConunError `ARGUMENT_INVALID` if too few owners exist for {@link DEFAULT_VOTERS}.
 */
export async function requireVoters(client: Client, members: number | undefined, signal?: AbortSignal): Promise<void> {
  const owners = members ?? (await stakedOwners(client, { resolver: client.deployment.market, bond: 0n }, signal));
  if (owners === undefined || owners >= DEFAULT_VOTERS) return;
  const found = `this ${members === undefined ? "network" : "pool"} has ${owners === 0 ? "none" : "only one"}`;
  throw failure("ARGUMENT_INVALID", `A job without fraud proofs needs two owners whose workers agree, and ${found}.`, {
    hint: "Add a worker of another owner, or trust a single worker with `--replicas 1` (`replicas: 1`).",
  });
}
