import { gzipSync } from "node:zlib";
import type { Browser, Page, Request } from "playwright-core";

/** Lighthouse's phone: a processor four times slower than this one, on a slow connection. */
const SLOWER = 4;
const CONNECTION = { offline: false, latency: 150, downloadThroughput: 1.6e6 / 8, uploadThroughput: 0.75e6 / 8 };
/** Milliseconds after which a page loads nothing more by itself. */
const REST_MS = 2_000;
const HOUR_S = 3_600;
/** Milliseconds between two looks at whether all was answered. */
const SOON_MS = 5;

/** How the app opens on a phone that has never seen it. */
export interface Opening {
  /** From the address to a page that shows its figures and answers to a touch. */
  readonly usableMs: number;
  /** JavaScript that it loaded, compressed. */
  readonly scriptBytes: number;
}

/** What an hour with an open page comes to. */
export interface Hour {
  /** Of the chain, the subgraph and the storage. */
  readonly requests: number;
  /** Bytes of live objects at its beginning and at its end. */
  readonly heap: readonly [before: number, after: number];
}

/** In the page: notes when it has its figures, and its thread is free again after drawing them. */
function watch(): void {
  const look = (): void => {
    const isThere = document.querySelector("main h1") !== null && document.querySelector("main .loading") === null;
    if (isThere) setTimeout(() => performance.mark("usable"));
    else requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
}

async function fresh(browser: Browser): Promise<Page> {
  const profile = await browser.newContext({ viewport: { width: 412, height: 823 }, isMobile: true, hasTouch: true });
  return profile.newPage();
}

/** @param text What the page has to show before its scripts are counted. */
export async function openAsPhone(browser: Browser, url: string, text?: string): Promise<Opening> {
  const page = await fresh(browser);
  const scripts: Promise<number>[] = [];
  page.on("response", (response) => {
    if (!response.url().startsWith(url) || response.request().resourceType() !== "script") return;
    scripts.push(response.body().then((body) => gzipSync(body).length));
  });
  const protocol = await page.context().newCDPSession(page);
  await protocol.send("Network.enable");
  await protocol.send("Network.emulateNetworkConditions", CONNECTION);
  await protocol.send("Emulation.setCPUThrottlingRate", { rate: SLOWER });
  await page.addInitScript(watch);
  await page.goto(url);
  const marked = await page.waitForFunction(() => performance.getEntriesByName("usable")[0]?.startTime);
  const usableMs = Number(await marked.jsonValue());
  if (text !== undefined) await page.getByText(text).first().waitFor();
  await page.waitForTimeout(REST_MS);
  const sizes = await Promise.all(scripts);
  await page.context().close();
  return { usableMs, scriptBytes: sizes.reduce((sum, size) => sum + size, 0) };
}

/** Lets a page's clock go on for an hour, while its requests are answered as ever. */
export async function passAnHour(browser: Browser, url: string, isHidden: boolean, stepS: number): Promise<Hour> {
  const page = await fresh(browser);
  const protocol = await page.context().newCDPSession(page);
  const heap = async (): Promise<number> => {
    await protocol.send("HeapProfiler.collectGarbage");
    return (await protocol.send("Runtime.getHeapUsage")).usedSize;
  };
  await page.clock.install();
  await page.goto(url);
  await page.locator("main h1").waitFor();
  await page.waitForLoadState("networkidle");
  if (isHidden) {
    await page.evaluate(() => {
      Object.defineProperty(document, "hidden", { get: () => true });
      document.dispatchEvent(new Event("visibilitychange"));
    });
  }
  let [requests, answered] = [0, 0];
  // The app's own files are not asked of the chain's endpoint: its worker keeps them all, once.
  const isAsked = (request: Request): boolean => !request.url().startsWith(url);
  page.on("request", (request) => {
    if (isAsked(request)) requests++;
  });
  for (const end of ["requestfinished", "requestfailed"] as const) {
    page.on(end as "requestfinished", (request) => {
      if (isAsked(request)) answered++;
    });
  }
  const before = await heap();
  for (let second = 0; second < HOUR_S; second += stepS) {
    await page.clock.runFor(stepS * 1000);
    while (answered < requests) await page.waitForTimeout(SOON_MS);
  }
  const after = await heap();
  await page.context().close();
  return { requests, heap: [before, after] };
}
