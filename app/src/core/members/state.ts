import type { MemberStatus } from "@conun/sdk/internal";
import { isBehind } from "@conun/sdk/members";

export const STATES = ["well", "behind", "alerts", "silent"] as const;
export type State = (typeof STATES)[number];

/** How a member is, in a word. */
export function stateOf(status: MemberStatus | undefined): State {
  if (status === undefined) return "silent";
  if (isBehind(status)) return "behind";
  return status.alerts.length > 0 || !status.isMember ? "alerts" : "well";
}

/** Whether browsers refuse a page to ask an address: one with encryption asks none without, but on its own machine. */
export function isOutOfReach(url: string, page: string): boolean {
  const { protocol, hostname } = new URL(url);
  const isOwn = /^(127(\.\d+){3}|\[::1\]|(.+\.)?localhost)$/.test(hostname);
  return page.startsWith("https:") && protocol === "http:" && !isOwn;
}
