import type { JobSpec } from "../protocol/market.ts";
import { channelOf } from "../requester/track/stream-link.ts";
import { isListening } from "./channel-link.ts";

/** A stream has a channel for each of its programs, and runs only a few at once. */
const NEWEST_CHANNELS = 4;

/**
 * Whether a stream's requester still waits for its workers' reports. False without a channel, and in an outage.
 *
 * @param jobs Of the stream, the oldest first.
 */
export async function isStreamOpen(
  jobs: readonly { readonly spec: JobSpec; readonly hint: string }[],
  signal?: AbortSignal,
): Promise<boolean> {
  const channels = new Map(jobs.toReversed().map((job) => [channelOf(job.spec), job]));
  const asked = [...channels].slice(0, NEWEST_CHANNELS).map(([channel, { spec, hint }]) => {
    return channel !== undefined && isListening({ channel, hint, address: spec.requester }, signal).catch(() => false);
  });
  return (await Promise.all(asked)).includes(true);
}
