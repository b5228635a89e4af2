import { type Directory, getDirectory } from "../../access/directory.ts";
import { isStoppedByAdministrator, type NamedJob } from "../../access/stopped-jobs.ts";
import type { Client } from "../../client/client.ts";
import { failure } from "../../errors/failure.ts";
import { sameAddress } from "../../protocol/primitives.ts";

const POLL_MS = 3_000;

interface Stopped {
  readonly unstopped?: number | undefined;
}

interface Watch {
  directory?: Directory | undefined;
  dueAt: number;
  /** By job. All who follow it share one cancellation. */
  readonly cancelled: Map<string, Promise<Stopped>>;
}

const watches = new WeakMap<Client, Watch>();

async function refresh(watch: Watch, client: Client): Promise<void> {
  watch.dueAt = Number.POSITIVE_INFINITY;
  watch.directory = await getDirectory(client).catch(() => undefined);
  watch.dueAt = performance.now() + POLL_MS;
}

/**
 * For each poll of a job: cancels it once the network's administrator has stopped it, which only its requester can. It asks in the
 * background, so that a slow validator holds nothing up.
 *
 * @throws ConunError `NO_MATCH` if machines keep its tasks: one that is off would be waited for until its claims expire.
 */
export async function cancelIfStopped(
  job: NamedJob & { readonly client: Client },
  cancel: () => Promise<Stopped>,
): Promise<void> {
  const { client, id, spec } = job;
  if (!sameAddress(client.address, spec.requester)) return;
  const watch: Watch = watches.get(client) ?? { dueAt: 0, cancelled: new Map() };
  watches.set(client, watch);
  if (performance.now() >= watch.dueAt) void refresh(watch, client);
  if (!isStoppedByAdministrator(watch.directory, job)) return;
  const cancelling = watch.cancelled.get(id) ?? cancel();
  watch.cancelled.set(id, cancelling);
  const { unstopped } = await cancelling.catch((error: unknown) => {
    watch.cancelled.delete(id);
    throw error;
  });
  if (!unstopped) return;
  watch.cancelled.delete(id);
  const message =
    "The job was cancelled by the network's administrator or in the web app, and a machine has not given its tasks back.";
  throw failure("NO_MATCH", message, { details: { jobId: id }, hint: "`conun status` shows which machines are off." });
}
