// How large the web app's front page is, how soon a phone can use it, and what it costs to leave it open: in a real
// Chromium, on a market of its own with a subgraph. Needs a machine that does nothing else.

import { launch } from "../app/test/lib/chromium.ts";
import { openAsPhone, passAnHour } from "../app/test/lib/measure.ts";
import { startApp } from "../cli/src/local/app.ts";
import { hireCrew } from "../cli/src/local/crew.ts";
import { startLocalMarket } from "../cli/src/local/market.ts";
import { prepareApp, prepareSubgraph } from "../scripts/prepare.ts";
import { startSubgraph } from "../subgraph/node/subgraph.ts";
import { median } from "./lib/figures.ts";
import type { Bench } from "./lib/report.ts";

const RUNS = 5;
/** An hour takes some seconds here. */
const HOURS = 3;
/** Seconds that the page's clock goes on at once: less than between two of its requests, and than it waits for one. */
const STEP = 4;

export const run: Bench = async ({ log, signal }) => {
  await prepareSubgraph();
  await prepareApp();
  await using stage = new AsyncDisposableStack();
  const market = await startLocalMarket({ sale: {}, signal });
  stage.defer(() => market.stop());
  const crew = await hireCrew(market, [{ owner: market.account(10) }], { logLevel: "silent", signal });
  stage.defer(() => crew.stop());
  const { chain, storage, deployment } = market;
  const subgraph = await startSubgraph({ rpc: chain.rpc, storage: storage.url, deployment, signal });
  stage.defer(() => subgraph.stop());
  const app = await startApp(market, { port: 0, subgraph: subgraph.url });
  if (app === undefined) throw new Error("The web app was not built.");
  stage.defer(() => app.stop());
  const browser = await launch();
  stage.defer(() => browser.close());

  const openings = await several(RUNS, () => openAsPhone(browser, app.url));
  log(`usable after ${openings.map(({ usableMs }) => `${Math.round(usableMs)} ms`).join(", ")}`);
  const hidden = await several(HOURS, () => passAnHour(browser, app.url, true, STEP));
  log(`requests of a hidden hour: ${hidden.map(({ requests }) => requests).join(", ")}`);
  const open = await several(HOURS, () => passAnHour(browser, app.url, false, STEP));
  const [before, after] = [0, 1].map((at) => median(open.map(({ heap }) => heap[at] as number)) / 1e6);
  return {
    rows: [
      {
        name: "front_page_kb",
        value: Math.round(median(openings.map(({ scriptBytes }) => scriptBytes)) / 100) / 10,
        unit: "KB",
        goal: 45,
        note: "all JavaScript that it loads, gzip",
      },
      {
        name: "usable_s",
        value: Math.round(median(openings.map(({ usableMs }) => usableMs)) / 10) / 100,
        unit: "s",
        goal: 2,
        note: `median of ${RUNS}; 4 times slower processor, 150 ms, 1.6 Mbit/s`,
      },
      {
        name: "hidden_requests_per_h",
        value: median(hidden.map(({ requests }) => requests)),
        unit: "requests",
        goal: 60,
      },
      {
        name: "heap_after_hour_mb",
        value: Math.round((after ?? Number.NaN) * 100) / 100,
        unit: "MB",
        goal: null,
        note: `${before?.toFixed(2)} MB at the beginning; ${median(open.map(({ requests }) => requests))} requests`,
      },
    ],
  };
};

async function several<T>(times: number, measure: () => Promise<T>): Promise<T[]> {
  const results: T[] = [];
  for (let i = 0; i < times; i++) results.push(await measure());
  return results;
}
