import type { NetworkMember } from "@conun/sdk/internal";
import { reachableMembers } from "@conun/sdk/members";
import { networkError } from "../errors.ts";
import type { MemberFolder } from "../folder/folder.ts";
import { seatOf } from "../folder/seat.ts";
import { portsOf } from "../folder/settings.ts";
import { authenticate } from "../member/client.ts";
import { Roster } from "../member/roster.ts";
import { askMember, askStatus, type Status } from "./status.ts";

/** A member, and how it is; no status if it does not answer. */
export interface Surveyed extends NetworkMember {
  readonly status: Status | undefined;
}

const survey = (members: readonly NetworkMember[], signal: AbortSignal): Promise<Surveyed[]> =>
  Promise.all(members.map(async (member) => ({ ...member, status: await askStatus(member, signal) })));

/** How a folder's member is, asked on this machine; undefined unless it runs here. */
export function askOwnStatus({ settings, keys }: MemberFolder, signal: AbortSignal): Promise<Status | undefined> {
  return askStatus({ ...seatOf(settings, keys), url: `http://127.0.0.1:${portsOf(settings).metrics}` }, signal);
}

/** Asks all members that a folder's member knows, and that one itself. */
export async function surveyFromFolder(folder: MemberFolder, signal: AbortSignal): Promise<Surveyed[]> {
  const { seats } = new Roster(folder);
  authenticate(folder, seats);
  const own = seatOf(folder.settings, folder.keys);
  const all = seats.some(({ account }) => account === own.account) ? seats : [...seats, own];
  const [members, here] = await Promise.all([survey(reachableMembers(all), signal), askOwnStatus(folder, signal)]);
  // Some routers do not let a machine reach its own public address.
  return members.map((one) => (one.account === own.account ? { ...one, status: one.status ?? here } : one));
}

/** Asks all members that the first of these endpoints to answer knows. Throws `MEMBER_UNREACHABLE` if none does. */
export async function surveyFromEndpoints(rpc: readonly string[], signal: AbortSignal): Promise<Surveyed[]> {
  const listing = rpc.map(async (endpoint) => {
    const told = await askMember(endpoint.replace(/(\/rpc)?\/*$/, "/networks.json"), signal);
    const members = reachableMembers((told as { networks?: { members?: unknown }[] })?.networks?.[0]?.members);
    if (members.length === 0) throw new Error(`${endpoint} names no validators`);
    return members;
  });
  const members = await Promise.any(listing).catch(() => {
    signal.throwIfAborted();
    throw networkError("MEMBER_UNREACHABLE", `No validator answers: ${rpc.join(", ")}.`);
  });
  return survey(members, signal);
}
