/** How a job names the task stream that it belongs to: `docs/design/formats.md`. */

import type { Hex } from "../../protocol/primitives.ts";

/** "stream" in ASCII, the stream's id, four unused bytes, and the time of the posting. Six random bytes follow. */
const STREAM_SALT = /^0x73747265616d([0-9a-f]{20})[0-9a-f]{8}([0-9a-f]{12})/;

export interface StreamLink {
  /** 20 hexadecimal digits. Anybody can copy them, so they count only together with the requester. */
  readonly id: string;
}

export function streamSalt({ id }: StreamLink, random: Hex): Hex {
  const time = Date.now().toString(16).padStart(12, "0");
  return `0x73747265616d${id}00000000${time}${random.slice(-12)}`;
}

/** `at` orders the jobs of a stream, in Unix milliseconds. */
export function streamOfSalt(salt: Hex): (StreamLink & { readonly at: number }) | undefined {
  const [, id, time] = STREAM_SALT.exec(salt) ?? [];
  if (id === undefined) return undefined;
  return { id, at: Number(`0x${time}`) };
}

/** The requester and the id of a job's stream, if it has one. It has the form of a job id, so that a stop can name it. */
export function streamKeyOf({ requester, salt }: { readonly requester: string; readonly salt: Hex }): Hex | undefined {
  const stream = streamOfSalt(salt);
  return stream && (`${requester.toLowerCase()}${stream.id}0000` as Hex);
}
