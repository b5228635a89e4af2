import type { JobView } from "@conun/sdk/history";
import { reader } from "./conun.ts";
import { jobHandle } from "./job-handle.ts";
import { useQuery } from "./query.ts";

/** When the newest results of a job are final and paid, as the contract says: Unix seconds; undefined if none wait. */
export function usePayment({ id, postedBlock, lastShown }: JobView): number | undefined {
  const asked = useQuery(lastShown === undefined ? undefined : `payment ${id} ${lastShown}`, async (signal) => {
    const [{ client }, { spec }, { getWindowEnd }] = await Promise.all([
      reader(),
      jobHandle(id, postedBlock),
      import("@conun/sdk"),
    ]);
    return getWindowEnd(client, { spec, batch: BigInt(lastShown ?? 0), signal });
  });
  return asked.known.value.data || undefined;
}
