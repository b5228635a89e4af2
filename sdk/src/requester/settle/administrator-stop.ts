import { type Directory, getDirectory } from "../../access/directory.ts";
import { isStoppedByAdministrator, type NamedJob } from "../../access/stopped-jobs.ts";
import type { Client } from "../../client/client.ts";
import { sameAddress } from "../../protocol/primitives.ts";

const POLL_MS = 3_000;

interface Watch {
  directory?: Directory | undefined;
  dueAt: number;
  readonly cancelled: Set<string>;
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
 */
export async function cancelIfStopped(
  job: NamedJob & { readonly client: Client },
  cancel: () => Promise<unknown>,
): Promise<void> {
  const { client, id, spec } = job;
  if (!sameAddress(client.address, spec.requester)) return;
  const watch = watches.get(client) ?? { dueAt: 0, cancelled: new Set() };
  watches.set(client, watch);
  if (performance.now() >= watch.dueAt) void refresh(watch, client);
  if (watch.cancelled.has(id) || !isStoppedByAdministrator(watch.directory, job)) return;
  watch.cancelled.add(id);
  await cancel().catch((error: unknown) => {
    watch.cancelled.delete(id);
    throw error;
  });
}
