/** What workers and storage services agree on about running segments: `docs/reference/storage.md`, "Running segments". */
import type { Hex } from "@conun/vm";
import { hashMessage } from "ethers";
import { signerOfDigest } from "./member-proof.ts";

/** `seconds`: how long an announcement lasts. `segments`: in one request. `runners`: operators listed for one segment. */
export const ANNOUNCEMENT_LIMITS = { seconds: 30, segments: 256, runners: 8 } as const;

/** A segment that an operator runs, or is about to. */
export interface Announcement {
  /** `JOB/BATCH`. */
  readonly segment: string;
  /** If given, the operator is listed only if nobody but these is. So of two that ask at once, one learns of the other. */
  readonly despite?: readonly string[] | undefined;
}

/** What an operator signs, by EIP-191. */
export function announcementMessage(nonce: string, announcements: readonly Announcement[]): string {
  const entries = announcements.map(({ segment, despite }) => (despite ? `${segment}:${despite.join(",")}` : segment));
  return `CONUN segments 1 ${nonce} ${entries.join(" ")}`;
}

/** The signer in lower case; undefined if the signature is malformed. */
export function signerOfAnnouncements(
  nonce: string,
  announcements: readonly Announcement[],
  signature: string,
): Hex | undefined {
  return signerOfDigest(hashMessage(announcementMessage(nonce, announcements)) as Hex, signature);
}
