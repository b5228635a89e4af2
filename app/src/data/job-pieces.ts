import type { JobView } from "@conun/sdk/history";
import { columnsOf } from "../core/pieces.ts";
import { jobHandle } from "./job-handle.ts";
import { useQuery } from "./query.ts";

/** Pieces that stand side by side, where a job's results are one picture; undefined where they are not, or not yet known. */
export function useColumns({ id, postedBlock }: Pick<JobView, "id" | "postedBlock">): number | undefined {
  const asked = useQuery(`pieces ${id}`, async (signal) => {
    const { outputs } = await (await jobHandle(id, postedBlock)).manifest({ signal });
    return columnsOf(outputs.mediaType) ?? 0;
  });
  return asked.known.value.data || undefined;
}
