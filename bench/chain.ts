// What the market loses and how long it takes on a chain that makes blocks as real ones do: on geth where it is
// installed, else on the development chain. `pnpm bench chain [PART ...]` runs only those named: forty (on `conun dev`), times,
// games, races.
import { con } from "@conun/sdk";
import type { Market } from "../test/lib/market.ts";
import { Person } from "../test/lib/person.ts";
import { forty } from "./chain/forty.ts";
import { games } from "./chain/games.ts";
import { races } from "./chain/races.ts";
import { openMarket } from "./chain/stage.ts";
import { times } from "./chain/times.ts";
import { chosen } from "./lib/parts.ts";
import type { Bench, BenchContext, Row } from "./lib/report.ts";

const WORKERS = [1, 4, 16] as const;

/** Figures of a market on the real node. */
const PARTS: Readonly<Record<string, (market: Market, person: Person, context: BenchContext) => Promise<Row[]>>> = {
  times: (market, person, { signal }) => times(market, person, signal),
  games,
  races: async (market, person, { signal }) => {
    const rows: Row[] = [];
    for (const workers of WORKERS) rows.push(...(await races(market, person, workers, signal)));
    return rows;
  },
};
const NAMES = ["forty", ...Object.keys(PARTS)];

export const run: Bench = async (context) => {
  const { args, log } = context;
  const wanted = chosen(args, NAMES);
  const rows: Row[] = [];
  const add = (found: readonly Row[]) => {
    rows.push(...found);
    for (const { name, value, note } of found) log(`${name}: ${value} (${note})`);
  };
  if (wanted.includes("forty")) add(await forty());
  const parts = wanted.flatMap((name) => PARTS[name] ?? []);
  if (parts.length === 0) return { rows };
  const { market, where } = await openMarket();
  try {
    const person = await Person.create(market, "requester", con("10000"));
    for (const part of parts) {
      const found = await part(market, person, context);
      add(found.map((row) => ({ ...row, note: [row.note, where].filter(Boolean).join(", ") })));
    }
    return { rows };
  } finally {
    await market.stop();
    market.remove();
  }
};
