import { dirname } from "node:path";
import { toNumber } from "@conun/cli-kit/internal";
import { keystoreAddress } from "@conun/sdk/node";
import { modeOf, nodeKeyFile } from "../commands/join-public.ts";
import type { LoadedConfig } from "../config/load.ts";
import { type NodeRecord, readNodeRecords } from "../fleet/public/node-record.ts";
import type { FleetOutlook, Terms } from "../fleet/public/protocol.ts";
import { anywayUntil } from "../idle/anyway.ts";
import { hasSchedule } from "../idle/rules.ts";
import type { FleetTerms, NodeAccount, PublicNode } from "./owner-view.ts";

const inCon = (wei: string): number => toNumber(BigInt(wei));

/** This machine as a node of the public coordinator at `url`, from what the node has saved. */
export async function publicNodeOf(loaded: LoadedConfig, url: string): Promise<PublicNode> {
  const keyFile = nodeKeyFile(loaded);
  const record = readNodeRecords(loaded.stateDir).find(({ terms }) => terms.url === url);
  const until = anywayUntil(loaded.stateDir, Date.now());
  const rules = { mode: modeOf(loaded, { always: record?.always }), hours: loaded.config.run.hours };
  return {
    url,
    address: await keystoreAddress(keyFile).catch(() => undefined),
    keyFolder: dirname(keyFile),
    rests: hasSchedule(rules) ? { anywayUntil: until && until / 1000 } : undefined,
    account: record && accountOf(record),
  };
}

/** The public fleets that this machine has worked for, except its present one. They still pay at its key. */
export function leftFleetsOf(loaded: LoadedConfig, present: string | undefined): Promise<PublicNode[]> {
  const urls = readNodeRecords(loaded.stateDir).map(({ terms }) => terms.url);
  return Promise.all(urls.filter((url) => url !== present).map((url) => publicNodeOf(loaded, url)));
}

/** A coordinator's terms, and what a machine with so many cores can expect there. */
export function fleetTermsOf(terms: Terms, cores: number): FleetTerms {
  const { url, sharePercent, holdBackPercent, holdBackDays, outlook } = terms;
  const expected = (use: FleetOutlook["later"]): FleetTerms["later"] =>
    use && { hourlyCon: inCon(use.hourlyPay) * cores, busyPercent: use.busyPercent };
  return {
    url,
    sharePercent,
    holdBackPercent,
    holdBackDays,
    waitSeconds: outlook?.waitSeconds,
    firstDay: expected(outlook?.firstDay),
    later: expected(outlook?.later),
  };
}

export function accountOf({ at, terms, statement }: NodeRecord): NodeAccount {
  return {
    at: at / 1000,
    sharePercent: terms.sharePercent,
    holdBackPercent: terms.holdBackPercent,
    holdBackDays: terms.holdBackDays,
    pending: inCon(statement.pending),
    earned: inCon(statement.earned),
    heldBack: inCon(statement.heldBack),
    due: inCon(statement.due),
    paid: inCon(statement.paid),
    isExcluded: statement.excluded !== undefined,
    isPayoutBlocked: statement.isPayoutBlocked === true,
  };
}
