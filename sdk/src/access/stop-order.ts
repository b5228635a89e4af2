/** Stops a job on a closed network without its requester's key: a validator records the stop, and workers obey it. */
import type { JsonRpcApiProvider } from "ethers";
import type { Client } from "../client/client.ts";
import { chainError } from "../errors/revert.ts";
import { streamKeyOf } from "../requester/track/stream-link.ts";
import type { JobView } from "../requester/types/job-view.ts";
import type { LongRun } from "../requester/types/long-run.ts";
import { quotaErrorIn } from "../rpc/refusals.ts";
import { type DirectoryUser, userWithAccount } from "./directory.ts";
import { STOP_METHOD } from "./methods.ts";

/** A long run or a task stream may get further jobs at any time, so it stays stopped for this long. */
export const STOPPED_SECONDS: number = 365 * 86_400;
/** Job ids that fit into one transaction. */
export const IDS_PER_STOP = 500;

export interface StopOrder {
  /** Of jobs, task streams, and the accounts of long runs. */
  readonly ids: string[];
  /** Unix seconds after which none of them can run. */
  readonly until: number;
}

/** @param family A job, followed by its checks and retries, or by the other jobs of its task stream. */
export function stopOrdersFor(
  family: readonly Pick<JobView, "id" | "spec">[],
  runs: readonly Pick<LongRun, "account">[],
  users: readonly DirectoryUser[],
): StopOrder[] {
  const [{ spec }] = family as [Pick<JobView, "spec">];
  const user = userWithAccount(users, spec.requester);
  // A requester can name any account as that of its run, also another user's.
  const accounts = runs
    .map(({ account }) => account.toLowerCase())
    .filter((account) => user !== undefined && userWithAccount(users, account) === user);
  const stream = streamKeyOf(spec);
  const ids = [...(stream === undefined ? [] : [stream]), ...accounts, ...family.map(({ id }) => id)];
  const lastClaimEnd = Math.max(...family.map(({ spec }) => spec.postingDeadline + spec.commitTimeout));
  const until = lastClaimEnd + (runs.length > 0 || stream !== undefined ? STOPPED_SECONDS : 0);
  const orders: StopOrder[] = [];
  while (ids.length > 0) orders.push({ ids: ids.splice(0, IDS_PER_STOP), until });
  return orders;
}

/** Has a validator record a stop, with the invitation of the jobs' user or of the administrator. */
export async function sendStopOrder({ provider }: Client, order: StopOrder): Promise<void> {
  await (provider as JsonRpcApiProvider).send(STOP_METHOD, [order]).catch((error: unknown) => {
    throw quotaErrorIn(error) ?? chainError(error, "Stopping the job");
  });
}
