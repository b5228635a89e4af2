import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { UsageReport } from "@conun/sdk/internal";
import { type Directory, fetchDirectory } from "@conun/sdk/internal/pools";
import { getUsage, reachableMembers } from "@conun/sdk/members";
import type { MemberFolder } from "../folder/folder.ts";
import { accountOf } from "../folder/keys.ts";
import type { Seat } from "../folder/seat.ts";
import { authenticate, connectMember, ownGatewayOf } from "../member/client.ts";
import { Roster } from "../member/roster.ts";
import { type AccessRecord, hashOfSecret, sendRecord } from "./records.ts";

/** How often, and at what interval, a validator is asked whether it has read a record. */
const CONFIRMING = { tries: 10, ms: 300 } as const;

/** A new invitation's secret, and the hash that goes on chain. */
export function newSecretPair(): { readonly secret: string; readonly hash: string } {
  const secret = randomBytes(20).toString("hex");
  return { secret, hash: hashOfSecret(secret) };
}

const othersOf = (folder: MemberFolder) =>
  reachableMembers(new Roster(folder).seats).filter(({ account }) => account !== accountOf(folder.keys));

/** All users' quotas and usage, as a folder's validator or else another one reports them. */
export function reportFor(folder: MemberFolder, options: Parameters<typeof getUsage>[1]): Promise<UsageReport> {
  authenticate(folder, new Roster(folder).seats);
  return getUsage([ownGatewayOf(folder), ...othersOf(folder).map(({ url }) => url)], options);
}

/** The directory of a folder's validator, or else of another one. */
export function directoryFor(folder: MemberFolder, signal: AbortSignal): Promise<Directory | undefined> {
  authenticate(folder, new Roster(folder).seats);
  return fetchDirectory([ownGatewayOf(folder), ...othersOf(folder).map(({ url }) => url)], { signal });
}

/** Records a decision on chain. @returns The validators that have not confirmed that they apply it. */
export async function decide(folder: MemberFolder, record: AccessRecord, signal: AbortSignal): Promise<Seat["name"][]> {
  const client = await connectMember(folder, signal);
  const { blockNumber } = await sendRecord(client, record, { signal }).finally(() => client.close());
  const validators = [{ name: folder.settings.name, url: ownGatewayOf(folder) }, ...othersOf(folder)];
  const confirming = validators.map(async ({ name, url }) => {
    for (let tries = 0; tries < CONFIRMING.tries; tries++) {
      const report = await getUsage([url], { signal }).catch(() => signal.throwIfAborted());
      if (!report) break;
      if (report.block >= blockNumber) return [];
      await sleep(CONFIRMING.ms, undefined, { signal });
    }
    return [name];
  });
  return (await Promise.all(confirming)).flat();
}
