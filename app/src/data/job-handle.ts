import type { Job } from "@conun/sdk";
import { setBounded } from "@conun/sdk/internal";
import { reader } from "./conun.ts";
import { type Network, network } from "./network.ts";

const MOST_KEPT = 4;
const handles = new Map<string, { readonly of: Network; readonly job: Promise<Job> }>();

/**
 * The SDK's handle on a job, by which its results are read and checked. All parts of a page share one: what one has read
 * of the chain the others need not read again.
 *
 * @param fromBlock Block that it was posted in, if that is known.
 */
export function jobHandle(id: string, fromBlock?: number): Promise<Job> {
  const of = network();
  const known = handles.get(id);
  if (known?.of === of) return known.job;
  const job = reader().then((conun) => conun.attach(id as `0x${string}`, { fromBlock }));
  setBounded(handles, id, { of, job }, MOST_KEPT);
  job.catch(() => handles.delete(id));
  return job;
}
