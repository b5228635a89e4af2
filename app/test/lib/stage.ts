import { con } from "@conun/sdk";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { startApp } from "../../../cli/src/local/app.ts";
import { hireCrew } from "../../../cli/src/local/crew.ts";
import type { LocalMarket } from "../../../cli/src/local/market.ts";
import { startSubgraph } from "../../../subgraph/node/subgraph.ts";
import { hasBrowser, launch } from "./chromium.ts";
import { startMarket } from "./market.ts";

export { hasBrowser };

/** The app on a market of its own with two workers, and a browser in front of it. */
export interface Stage {
  readonly market: LocalMarket;
  /** Address of the app; places in it follow as `#/jobs`. */
  readonly url: string;
  /** A window of a fresh profile, at a place of the app. */
  page(place?: string, look?: Look): Promise<Visit>;
}

export interface Look {
  readonly language?: "en" | "ko";
  readonly width?: number;
  readonly dark?: boolean;
  readonly context?: BrowserContextOptions;
  /** Runs before the app does, as wallets do. */
  readonly before?: (page: Page) => Promise<void>;
}

export interface Visit {
  readonly page: Page;
  /** What the page complained of: errors of its own, and everything that its security policy refused. */
  readonly errors: readonly string[];
}

const FIRST_OWNER = 10;
const open = new Map<string, Promise<Stage>>();
const stage = new AsyncDisposableStack();
let browser: Promise<Browser> | undefined;

/**
 * One stage for all tests of a run, with a subgraph and one without; it goes when the last test is over.
 *
 * @example
 * describe("jobs", function () {
 *   before(async function () { if (!hasBrowser) this.skip(); stage = await openStage(); });
 */
export function openStage({ graph = false }: { readonly graph?: boolean } = {}): Promise<Stage> {
  const key = graph ? "graph" : "chain";
  const known = open.get(key) ?? build(graph);
  open.set(key, known);
  return known;
}

async function build(graph: boolean): Promise<Stage> {
  const { signal } = new AbortController();
  const market = await startMarket({ sale: {}, signal });
  stage.defer(() => market.stop());
  await market.setUp(() =>
    Promise.all([1, 2, 3].map((index) => market.give(market.account(index).address, con("10000")))),
  );
  const owners = [0, 1].map((index) => ({ owner: market.account(FIRST_OWNER + index) }));
  const crew = await hireCrew(market, owners, { logLevel: "silent", signal });
  stage.defer(() => crew.stop());
  const { chain, storage, deployment } = market;
  const subgraph = graph
    ? await startSubgraph({ rpc: chain.rpc, storage: storage.url, deployment, signal })
    : undefined;
  stage.defer(async () => subgraph?.stop());
  const app = await startApp(market, { port: 0, subgraph: subgraph?.url });
  if (app === undefined) throw new Error("The web app is not built: node scripts/prepare.ts app");
  stage.defer(() => app.stop());
  return { market, url: app.url, page: (place = "#/", look = {}) => visit(app.url + place, look) };
}

/** Has a page find other things in `networks.json` than its host says. Its service worker has to be blocked. */
export async function changeNetwork(page: Page, changes: object): Promise<void> {
  await page.route("**/networks.json", async (route) => {
    const { networks } = (await (await route.fetch()).json()) as { readonly networks: readonly object[] };
    await route.fulfill({ json: { networks: networks.map((one) => ({ ...one, ...changes })) } });
  });
}

/** A window of a fresh profile at any address of this machine. */
export async function visit(
  url: string,
  { language = "en", width = 1280, dark = false, context, before }: Look,
): Promise<Visit> {
  browser ??= launch();
  const profile = await (await browser).newContext({
    viewport: { width, height: 900 },
    locale: language === "ko" ? "ko-KR" : "en-US",
    colorScheme: dark ? "dark" : "light",
    reducedMotion: "reduce",
    ...context,
  });
  const page = await profile.newPage();
  // This only catches hangs: one wait may cover a whole dispute on geth, while other files share the core.
  page.setDefaultTimeout(300_000);
  const errors: string[] = [];
  page.on("pageerror", (error) => errors.push(String(error.stack ?? error)));
  page.on("console", (message) => {
    if (message.type() === "error") errors.push(`${message.text()} (${message.location().url})`);
  });
  await before?.(page);
  await page.goto(url);
  return { page, errors };
}

after(async () => {
  await (await browser)?.close();
  await stage.disposeAsync();
});
