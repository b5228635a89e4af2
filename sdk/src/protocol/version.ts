// The number by which CONUN's programs know that they understand each other: docs/design/protocol.md.

/** Raise it when a program of the previous release would misunderstand a request, a response or a new job. */
export const PROTOCOL_VERSION = 2;

/** What a peer has that sends no number: releases up to 0.3.0. */
const UNNUMBERED = 1;

export const PROTOCOL_HEADER = "conun-protocol";
export const PROTOCOL_HEADERS: Readonly<Record<string, string>> = { [PROTOCOL_HEADER]: String(PROTOCOL_VERSION) };

/** How the reader of a message knows the two sides, such as "this machine" and a URL. */
interface Sides {
  readonly own: string;
  readonly peer: string;
}

/**
 * A sentence that names the machine to upgrade; undefined if both sides have the same protocol.
 *
 * @param sent The peer's number as it arrived, in a header or in JSON.
 */
export function protocolMismatch(sent: unknown, { own, peer }: Sides): string | undefined {
  const isNumber = (typeof sent === "string" || typeof sent === "number") && /^\d{1,6}$/.test(String(sent));
  const version = isNumber ? Number(sent) : UNNUMBERED;
  if (version === PROTOCOL_VERSION) return undefined;
  const [older, newer] = version < PROTOCOL_VERSION ? [peer, own] : [own, peer];
  const [low, high] = [Math.min(version, PROTOCOL_VERSION), Math.max(version, PROTOCOL_VERSION)];
  return `Upgrade CONUN on ${older}: it has protocol ${low}, and ${newer} has protocol ${high}.`;
}
