import type { Client } from "@conun/sdk";
import { gameTables } from "./chain/games.ts";
import { governanceTables } from "./chain/governance.ts";
import { intervalTables } from "./chain/intervals.ts";
import { jobTables } from "./chain/jobs.ts";
import { readLedger } from "./chain/ledger.ts";
import { logTables } from "./chain/log.ts";
import { moneyTables } from "./chain/money.ts";
import { poolTables } from "./chain/pools.ts";
import { recordDifferences } from "./chain/records.ts";
import { stakeTables } from "./chain/stake.ts";
import type { Indexed } from "./indexed.ts";
import { differences } from "./tables.ts";

/** Compares all that the subgraph says with the chain, at the newest block. @returns A line for each difference. */
export async function compareAll(indexed: Indexed, client: Client): Promise<string[]> {
  const url = await indexed.url;
  for (;;) {
    const { number, hash } = await indexed.caughtUp();
    const ledger = await readLedger(client, number);
    const [stake, jobs, games, money, governance, pools] = await Promise.all([
      stakeTables(ledger),
      jobTables(ledger),
      gameTables(ledger),
      moneyTables(ledger, url),
      governanceTables(ledger),
      poolTables(ledger),
    ]);
    const counted = [...intervalTables(ledger), ...logTables(ledger)];
    const tables = [...stake, ...jobs, ...games, ...money, ...governance, ...pools, ...counted];
    const found = [...(await differences(url, hash, tables)), ...(await recordDifferences(url, hash, ledger))];
    // Whoever lost a transaction with a block sends it again: then there is more to compare.
    if ((await client.provider.getBlock("latest"))?.hash === hash) return found;
  }
}
