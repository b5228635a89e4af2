// The past of an established node, which takes too long to replay on a chain. It goes through the coordinator's real accounts.
import { join } from "node:path";
import type { Address } from "@conun/sdk";
import { DAY_MS } from "@conun/sdk/internal";
import { REFERENCE_PRICE } from "../../../sdk/src/protocol/network-prices.ts";
import { ORDINARY_STEPS, pricePerHour } from "../../../sdk/src/protocol/speeds.ts";
import { NodeAccounts } from "../../../worker-node/src/fleet/public/accounts.ts";
import { HOLD_BACK, lessShare, paidOut } from "../../../worker-node/src/fleet/public/pay/balance.ts";
import { openDatabase } from "../../../worker-node/src/store/database.ts";
import { jobOf } from "../../../worker-node/test/lib/samples.ts";
import { THREADS } from "./pc.ts";
import { SHORT_SECONDS } from "./requester.ts";

const DAYS = 14;
const DAILY_THREAD_HOURS = 8 * THREADS;
const DAILY_SECONDS = 3_600 * DAILY_THREAD_HOURS;
const MARKET_FEE_PERCENT = 3;
const SHARE_PERCENT = 15;
const CHECKED_SHARE = 0.05;
const DAILY_WORK = {
  tasks: DAILY_SECONDS / SHORT_SECONDS,
  steps: BigInt(DAILY_SECONDS) * ORDINARY_STEPS,
  pay: lessShare(BigInt(DAILY_THREAD_HOURS) * pricePerHour(REFERENCE_PRICE), MARKET_FEE_PERCENT),
};
const DAILY_EARNED = lessShare(DAILY_WORK.pay, SHARE_PERCENT);
const DAILY_HELD = (DAILY_EARNED * BigInt(HOLD_BACK.percent)) / 100n;

/** Of one identity: its thread seconds, and the wei that it has been paid or still has held back. */
export const HISTORY = {
  seconds: DAYS * DAILY_SECONDS,
  paid: BigInt(DAYS) * (DAILY_EARNED - DAILY_HELD),
  heldBack: BigInt(DAYS) * DAILY_HELD,
} as const;

/** The part of a node's balance that it has earned in the run. Its history is released by whole days, each worth far more. */
export const earnedInRun = (balance: bigint): bigint => balance % DAILY_HELD;

/** Writes into the journal of a coordinator that has not started yet. */
export async function writeHistory(dataDir: string, nodes: readonly Address[]): Promise<void> {
  using database = await openDatabase(join(dataDir, "worker.db"));
  let now = Date.now() - DAYS * DAY_MS;
  const accounts = new NodeAccounts({
    database,
    sharePercent: SHARE_PERCENT,
    oldestUnchecked: () => undefined,
    now: () => now,
  });
  const job = jobOf();
  const shares = nodes.map((node) => ({ ...DAILY_WORK, node }));
  for (let day = 0n; day < DAYS; day++) {
    now += DAY_MS;
    accounts.record(job, day, shares);
    accounts.credit(job.id, day, ({ pay }) => pay);
  }
  const established = [...accounts.store.accounts.values()].map((account) => ({
    ...paidOut(account, account.due, now),
    checksPassed: Math.floor(CHECKED_SHARE * account.tasks),
  }));
  accounts.store.apply({ accounts: established });
  if (nodes.some((node) => accounts.standing(node).collateral !== HISTORY.heldBack)) {
    throw new Error("the accounts hold back another amount than the benchmark expects");
  }
}
