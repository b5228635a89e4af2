import { course as courseAt, work } from "@conun/sdk/history";
import type { Course } from "@conun/sdk/internal";
import type { CellState } from "../core/cells.ts";
import type { Market } from "../core/front/market.ts";
import { setClock } from "./head.ts";
import { ask } from "./history.ts";
import { chainTime } from "./now.ts";

/** Jobs whose manifests are looked for at once where no subgraph names them, the newest ones. */
const MOST_NAMES = 8;
const STATES: Readonly<Record<string, CellState>> = { paid: "done", revealed: "shown", refuted: "wrong" };

/** The market as it is now. */
export async function market(signal: AbortSignal): Promise<Market> {
  const { results, atWork, names } = await ask(work(), signal);
  const newest = [...new Set([...atWork, ...[...results].reverse()].map(({ job }) => job))].slice(0, MOST_NAMES);
  return {
    results: results.map(({ status, ...result }) => ({ ...result, state: STATES[status] ?? "returned" })),
    atWork,
    names: names ?? (await (await import("./names.ts")).namesOf(newest, signal)),
  };
}

/** How price and work went, from the first result to now. */
export async function course(signal: AbortSignal): Promise<Course> {
  await setClock();
  return ask(courseAt(chainTime()), signal);
}
