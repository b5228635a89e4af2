import { getJobSpec, type JobId } from "@conun/sdk";
import { fetchJobManifest, httpStorage } from "@conun/sdk/storage";
import { chainClient } from "./client.ts";
import { type Network, network } from "./network.ts";

let names: { readonly of: Network; readonly known: Map<string, string> } | undefined;

/** What jobs are called, by their manifests. Whoever has none that can be had stays without a name. */
export async function namesOf(jobs: readonly string[], signal: AbortSignal): Promise<ReadonlyMap<string, string>> {
  const of = network();
  if (names?.of !== of) names = { of, known: new Map() };
  const { known } = names;
  const missing = jobs.filter((job) => !known.has(job));
  const [url] = of.storage;
  if (missing.length === 0 || url === undefined) return known;
  const [client, storage] = [await chainClient(), httpStorage({ url })];
  await Promise.all(
    missing.map(async (job) => {
      const manifest = getJobSpec(client, { jobId: job as JobId, signal }).then(({ hint, spec }) =>
        fetchJobManifest(hint, spec.manifestDigest, storage, { providers: of.storage, signal }),
      );
      const name = (await manifest.catch(() => undefined))?.name.trim() ?? "";
      if (!signal.aborted) known.set(job, name); // whoever left does not know whether it has one
    }),
  );
  return known;
}
