import type { Client } from "../client/client.ts";
import { directoryIfInvited } from "../pools/network-pool.ts";
import type { MapOptions } from "../requester/options.ts";
import { honours, schedulerFor } from "./eligibility.ts";

/**
 * For a caller that can only post to the market, where all members of a lab could read the job. If the lab's scheduler would
 * have kept it from them, it is encrypted instead, unless its options say otherwise.
 *
 * @throws ConunError `CHAIN_UNAVAILABLE`
 */
export async function withLabPrivacy<Options extends MapOptions>(client: Client, options: Options): Promise<Options> {
  if (options.private !== undefined || !honours({ isDeterministic: true }, options)) return options;
  const directory = await directoryIfInvited(client, options.signal);
  return schedulerFor(directory, { isDeterministic: true }, options) === undefined
    ? options
    : { ...options, private: true };
}
