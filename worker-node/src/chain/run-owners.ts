import { type Address, type Client, getJobSpec, type JobId, sameAddress } from "@conun/sdk";
import { readRunRecord } from "@conun/sdk/internal/node";
import { fetchJobManifest, parseManifestUri } from "@conun/sdk/storage";
import type { Config } from "../config/schema.ts";
import type { StorageClients } from "../runtime/storage.ts";
import type { JobView } from "../strategy/view.ts";

interface Sources {
  readonly client: Client;
  readonly config: Pick<Config, "accept" | "refuse" | "watch">;
  readonly storages: Pick<StorageClients, "reader">;
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

/** Which requester of the configuration has named the account that posted a job as that of its long run; null if none has. */
export async function runOwnerOf(
  { hint, spec }: JobView,
  { client, config, storages, timeoutMs, signal }: Sources,
): Promise<string | null> {
  const { providers } = parseManifestUri(hint);
  const options = { providers, timeout: timeoutMs, signal };
  const { continues } = await fetchJobManifest(hint, spec.manifestDigest, storages.reader(providers), options);
  // Anybody can write a manifest, so it only says which record to read.
  const id = continues?.run as JobId | undefined;
  if (id === undefined) return null;
  const named = [config.refuse, config.accept, config.watch].flatMap(({ requesters }) => requesters as Address[]);
  for (const requester of new Set(named)) {
    const record = await readRunRecord({ client, id, spec: { ...spec, requester } }, { signal });
    if (!sameAddress(record?.account, spec.requester)) continue;
    if (!config.refuse.requesters.includes(requester)) return requester;
    // A refused requester could otherwise pass another's run off as its own.
    if (sameAddress((await getJobSpec(client, { jobId: id, signal })).spec.requester, requester)) return requester;
  }
  return null;
}
