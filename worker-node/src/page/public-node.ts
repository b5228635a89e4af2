import { dirname } from "node:path";
import { toNumber } from "@conun/cli-kit";
import { keystoreAddress } from "@conun/sdk/node";
import { modeOf, nodeKeyFile } from "../commands/join-public.ts";
import type { LoadedConfig } from "../config/load.ts";
import { type NodeRecord, readNodeRecords } from "../fleet/public/node-record.ts";
import { anywayUntil } from "../idle/anyway.ts";
import type { NodeAccount, PublicNode } from "./owner-view.ts";

/** This machine as a node of the public coordinator at `url`, from what the node has saved. */
export async function publicNodeOf(loaded: LoadedConfig, url: string): Promise<PublicNode> {
  const keyFile = nodeKeyFile(loaded);
  const record = readNodeRecords(loaded.stateDir).find(({ terms }) => terms.url === url);
  const until = anywayUntil(loaded.stateDir, Date.now());
  return {
    address: await keystoreAddress(keyFile).catch(() => undefined),
    keyFolder: dirname(keyFile),
    rests: modeOf(loaded, { always: record?.always }) === "auto" ? { anywayUntil: until && until / 1000 } : undefined,
    account: record && accountOf(record),
  };
}

function accountOf({ at, terms, statement }: NodeRecord): NodeAccount {
  const inCon = (wei: string): number => toNumber(BigInt(wei));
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
