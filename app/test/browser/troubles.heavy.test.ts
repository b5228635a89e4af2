import { readFileSync } from "node:fs";
import { Conun, con } from "@conun/sdk";
import { expect } from "chai";
import type { Page } from "playwright-core";
import { hasBrowser, openStage, type Stage } from "../lib/stage.ts";

const PRIMES = readFileSync(new URL("../../../examples/primes/primes.wasm", import.meta.url));
const NAME = "W".repeat(100);
const HOUR_MS = 3_600_000;

describe("the front page, where things are not as they should be", function () {
  this.timeout(240_000);
  let stage: Stage;
  const named = (page: Page) => page.locator(".shares a", { hasText: NAME });

  before(async function () {
    if (!hasBrowser) return this.skip();
    stage = await openStage();
    const { chain, deployment, storage, account } = stage.market;
    await using conun = await Conun.connect({ rpc: chain.rpc, storage: storage.url, deployment, signer: account(1) });
    await (await conun.map(PRIMES, ["100"], { budget: con("1"), resolver: "votes", replicas: 1, name: NAME })).settle();
  });

  it("is no wider than the screen for a job whose name is one long word", async () => {
    const { page } = await stage.page("#/");
    await named(page).waitFor();
    for (const width of [1280, 360]) {
      await page.setViewportSize({ width, height: 900 });
      await page.waitForFunction(() => document.documentElement.scrollWidth <= innerWidth);
    }
    await page.context().close();
  });

  it("counts time from the newest block, whether the browser's clock is slow or fast", async () => {
    const { chain, deployment } = stage.market;
    await using conun = await Conun.connect({ rpc: chain.rpc, deployment });
    for (const off of [-HOUR_MS, HOUR_MS]) {
      const time = ((await conun.client.provider.getBlock("latest"))?.timestamp ?? 0) * 1000 + off;
      const { page } = await stage.page("#/", { before: (one) => one.clock.setSystemTime(time) });
      const newest = page.locator(".ticker time").first();
      await newest.filter({ hasText: /^now$|^\d+ (second|minute)s? ago$/ }).waitFor();
      await page.context().close();
    }
  });

  it("shows what it knew last while the chain hangs, and says so", async () => {
    const { page } = await stage.page("#/", { context: { serviceWorkers: "block" } });
    await named(page).waitFor();
    const isKept = () =>
      page.evaluate(async () => {
        if (!(await indexedDB.databases()).some(({ name }) => name === "conun-seen")) return false;
        const done = <T>(request: IDBRequest<T>) =>
          new Promise<T>((resolve) => request.addEventListener("success", () => resolve(request.result)));
        const answers = (await done(indexedDB.open("conun-seen"))).transaction("answers").objectStore("answers");
        return (await done(answers.getAllKeys())).includes("local market");
      });
    while (!(await isKept())) await page.waitForTimeout(100);
    await page.route(`${stage.market.chain.rpc}/**`, () => undefined);
    await page.reload();
    await named(page).waitFor();
    await page.getByText("The network is not responding. This data is from").first().waitFor();
    expect(await named(page).isVisible()).to.equal(true);
    await page.context().close();
  });

  it("leads on to what a computer would earn, and how it gets the program", async () => {
    const { page, errors } = await stage.page("#/compute");
    await page.getByText(/all workers together were paid for .* earned [\d.]+ CON/).waitFor();
    expect(await page.locator(".from-source pre").textContent()).to.match(/^git clone /);
    expect(errors).to.deep.equal([]);
    await page.context().close();
  });
});
