import type { DisputeSource } from "../../dispute/source.ts";
import type { JobData } from "../track/job-data.ts";

/**
 * The confidence that a job was posted with, and the source for its checks. Results are read even if the manifest cannot be.
 * If it later turns out to name a confidence, the source fails, so that the results count as unchecked and not as assured.
 */
export async function postedConfidence(
  data: Pick<JobData, "manifest" | "source">,
  signal: AbortSignal | undefined,
): Promise<{ readonly confidence?: number | undefined; readonly source: DisputeSource }> {
  const source = data.source();
  try {
    return { confidence: (await data.manifest({ signal })).confidence, source };
  } catch (error) {
    signal?.throwIfAborted();
    let isDefault = false;
    const job: DisputeSource["job"] = async (jobId, options) => {
      isDefault ||= (await data.manifest(options)).confidence === undefined;
      if (!isDefault) throw error;
      return source.job(jobId, options);
    };
    return { source: { ...source, job } };
  }
}
