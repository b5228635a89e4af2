/** How a job names the task stream that it belongs to: `docs/design/streams.md`. */

import { id as hashText } from "ethers";
import type { JobSpec } from "../../protocol/market.ts";
import type { Hex } from "../../protocol/primitives.ts";

/** "stream" in ASCII, the stream's id, the channel, and the time of the posting. Six random bytes follow. */
const STREAM_SALT = /^0x73747265616d([0-9a-f]{20})([0-9a-f]{8})([0-9a-f]{12})/;
const NO_CHANNEL = "00000000";

export interface StreamLink {
  /** 20 hexadecimal digits. Anybody can copy them, so they count only together with the requester. */
  readonly id: string;
  /** 8 hexadecimal digits, if the requester also sends tasks of this program to workers directly. */
  readonly channel?: string | undefined;
}

export function streamSalt({ id, channel = NO_CHANNEL }: StreamLink, random: Hex): Hex {
  const time = Date.now().toString(16).padStart(12, "0");
  return `0x73747265616d${id}${channel}${time}${random.slice(-12)}`;
}

/** `at` orders the jobs of a stream, in Unix milliseconds. */
export function streamOfSalt(salt: Hex): (StreamLink & { readonly at: number }) | undefined {
  const [, id, channel, time] = STREAM_SALT.exec(salt) ?? [];
  if (id === undefined) return undefined;
  return { id, channel: channel === NO_CHANNEL ? undefined : channel, at: Number(`0x${time}`) };
}

/** The requester and the id of a job's stream, if it has one. It has the form of a job id, so that a stop can name it. */
export function streamKeyOf({ requester, salt }: { readonly requester: string; readonly salt: Hex }): Hex | undefined {
  const stream = streamOfSalt(salt);
  return stream && (`${requester.toLowerCase()}${stream.id}0000` as Hex);
}

/** The channel that a job announces. It covers the requester, so no other account can announce it. */
export function channelOf({ requester, salt }: Pick<JobSpec, "requester" | "salt">): string | undefined {
  const { id, channel } = streamOfSalt(salt) ?? {};
  return channel && hashText(`CONUN channel 1 ${requester.toLowerCase()} ${id} ${channel}`);
}

export interface SealedTask {
  readonly task: number;
  /** The operator that has it, or the beginning of that address, in lower case. */
  readonly holder: string;
}
