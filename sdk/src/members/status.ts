import { fetchWithCredentials } from "../credentials.ts";
import type { NetworkMember } from "../protocol/own-chain.ts";
import { sameAddress } from "../protocol/primitives.ts";
import { plainText } from "./list.ts";
import { textOf } from "./report.ts";

/** How a member is, by its own word. */
export interface MemberStatus {
  readonly isMember: boolean;
  /** Its newest block. */
  readonly block: number;
  readonly isCatchingUp: boolean;
  /** How many other members it is connected to. */
  readonly peers: number;
  /** What its administrator has to see to, as a stranger's text. */
  readonly alerts: readonly { readonly kind: string; readonly text: string }[];
}

const PATIENCE_MS = 5_000;
const MOST = { alerts: 16, kind: 32, text: 400 } as const;

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

/**
 * Asks a member how it is.
 *
 * @returns Undefined unless that very member answers at its address, within five seconds.
 * @throws The signal's reason.
 */
export async function memberStatus(
  member: Pick<NetworkMember, "url" | "account">,
  signal: AbortSignal,
): Promise<MemberStatus | undefined> {
  try {
    const either = AbortSignal.any([signal, AbortSignal.timeout(PATIENCE_MS)]);
    const response = await fetchWithCredentials(`${member.url}/status`, {
      signal: either,
      cache: "no-store",
      redirect: "error",
    });
    const { account, isMember, block, isCatchingUp, peers, alerts } = JSON.parse(await textOf(response));
    if (!sameAddress(account, member.account) || !isCount(block) || !isCount(peers)) return undefined;
    const told = (alerts as MemberStatus["alerts"])
      .slice(0, MOST.alerts)
      .map(({ kind, text }) => ({ kind: plainText(kind, MOST.kind), text: plainText(text, MOST.text) }));
    return { isMember: isMember === true, block, isCatchingUp: isCatchingUp === true, peers, alerts: told };
  } catch {
    signal.throwIfAborted();
    return undefined;
  }
}

/** How many of so many members a block needs. */
export const quorumOf = (members: number): number => Math.floor((2 * members) / 3) + 1;

/** Whether a member lacks blocks that it should have. */
export const isBehind = ({ isCatchingUp, alerts }: MemberStatus): boolean =>
  isCatchingUp || alerts.some(({ kind }) => kind === "behind");

/** How far a network is from standing still. */
export interface Margin {
  readonly members: number;
  /** Those that have the newest blocks, and are in touch with enough others. */
  readonly working: number;
  /** Those that a block needs. */
  readonly needed: number;
  readonly mayStop: number;
}

/**
 * How many validators work, and how many consensus needs.
 *
 * @param statuses One for each member; undefined for who does not answer.
 */
export function marginOf(statuses: readonly (MemberStatus | undefined)[]): Margin {
  const seated = statuses.filter((status) => status?.isMember !== false);
  const needed = quorumOf(seated.length);
  const working = seated.filter((one) => one !== undefined && !isBehind(one) && one.peers + 1 >= needed).length;
  return { members: seated.length, working, needed, mayStop: Math.max(0, working - needed) };
}
