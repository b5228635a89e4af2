import type { JobView } from "@conun/sdk/history";
import { type Metering, mayBePublicContainer, meteringOf } from "@conun/sdk/internal/pools";
import { referencePriceOf } from "@conun/sdk/protocol";
import { jobHandle } from "./job-handle.ts";
import { network } from "./network.ts";
import { useQuery } from "./query.ts";

/** How a job's steps convert to time. Undefined until that is known, and for a private job with a price of its own. */
export function useMetering({ id, postedBlock }: Pick<JobView, "id" | "postedBlock">): Metering | undefined {
  const asked = useQuery(`metering ${id}`, async (signal) => {
    const job = await jobHandle(id, postedBlock);
    const traits = mayBePublicContainer(job.spec) ? await job.traits({ signal }) : undefined;
    return meteringOf(job.spec, traits, referencePriceOf(network()));
  });
  return asked.known.value.data;
}
