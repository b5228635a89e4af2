import type { JobView } from "@conun/sdk/history";
import { jobHandle } from "./job-handle.ts";
import { useQuery } from "./query.ts";

/** What a job is called: a subgraph knows it mostly, and else the job's manifest says it. */
export function useJobName({
  id,
  name,
  postedBlock,
}: Pick<JobView, "id" | "name"> & { readonly postedBlock?: number }): string | undefined {
  const asked = useQuery(name === undefined ? `name ${id}` : undefined, async (signal) => {
    const manifest = await (await jobHandle(id, postedBlock)).manifest({ signal });
    return manifest.name.trim();
  });
  return name ?? (asked.known.value.data || undefined);
}
