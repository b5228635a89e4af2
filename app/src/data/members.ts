import type { MemberStatus, NetworkMember } from "@conun/sdk/internal";
import { followMembers, memberStatus, servicesOf } from "@conun/sdk/members";
import { chainClient } from "./client.ts";
import type { Network } from "./network.ts";

/** Who the members are, and what this browser makes of them, by their addresses. */
export interface Roster {
  readonly members: readonly NetworkMember[];
  /** Those that it asks. */
  readonly used: readonly string[];
  /** Those that two others have contradicted. */
  readonly contradicted: readonly string[];
}

/** What a member has answered. */
export interface Sighting extends MemberStatus {
  readonly delayMs: number;
}

const latest = new WeakMap<Network, readonly NetworkMember[]>();

/** The members by the contract; where no two confirm a change, those that were known. */
export async function rosterOf(of: Network): Promise<Roster> {
  const client = await chainClient();
  const before = latest.get(of) ?? of.members ?? [];
  const members = (await followMembers(client, before).catch(() => undefined)) ?? before;
  latest.set(of, members);
  const [all, { rpc }] = [client.rpc?.health() ?? [], servicesOf(members)];
  const seen = members.map(({ url }, index) => ({ url, health: all.find((one) => one.url === rpc[index]) }));
  return {
    members,
    used: seen.filter(({ health }) => health?.isPreferred).map(({ url }) => url),
    contradicted: seen.filter(({ health }) => health?.lied !== undefined).map(({ url }) => url),
  };
}

/** Asks all how they are. By address; undefined for who does not answer. */
export async function sightingsOf(
  members: readonly NetworkMember[],
  signal: AbortSignal,
): Promise<ReadonlyMap<string, Sighting | undefined>> {
  const asked = members.map(async (member) => {
    const began = performance.now();
    const status = await memberStatus(member, signal);
    return [member.url, status && { ...status, delayMs: performance.now() - began }] as const;
  });
  return new Map(await Promise.all(asked));
}
