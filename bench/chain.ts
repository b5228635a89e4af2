// Latency and lost claims on a chain with block times: `pnpm bench chain [times] [races]`. It runs on geth if that is
// installed, and otherwise on the development chain.
import { con } from "@conun/sdk";
import type { Market } from "../test/lib/market.ts";
import { Person } from "../test/lib/person.ts";
import { races } from "./chain/races.ts";
import { openMarket } from "./chain/stage.ts";
import { times } from "./chain/times.ts";
import { runParts } from "./lib/parts.ts";
import type { Bench, Row } from "./lib/report.ts";

const WORKERS = [1, 4, 16] as const;

async function raceRows(market: Market, person: Person, signal: AbortSignal): Promise<Row[]> {
  const rows: Row[] = [];
  for (const workers of WORKERS) rows.push(...(await races(market, person, workers, signal)));
  return rows;
}

export const run: Bench = async ({ args, signal }) => {
  const { market, where } = await openMarket();
  try {
    const person = await Person.create(market, "requester", con("10000"));
    const { rows } = await runParts(args, Object.entries({ times, races: raceRows }), market, person, signal);
    return { rows: rows.map((row) => ({ ...row, note: [row.note, where].filter(Boolean).join(", ") })) };
  } finally {
    await market.stop();
    market.remove();
  }
};
