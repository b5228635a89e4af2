import { readFileSync } from "node:fs";
import { Conun, con } from "@conun/sdk";
import { expect } from "chai";
import { routes } from "../../src/pages/routes.ts";
import { barriers } from "../lib/axe.ts";
import { hasBrowser, openStage } from "../lib/stage.ts";

const PRIMES = readFileSync(new URL("../../../examples/primes/primes.wasm", import.meta.url));
/** Pages that say something without a name in their address. */
const places = routes.map(([pattern]) => pattern).filter((pattern) => !pattern.includes(":"));

describe("every page of the web app, in a real browser", function () {
  this.timeout(120_000);
  before(function () {
    if (!hasBrowser) this.skip();
  });

  for (const [language, graph] of [
    ["en", false],
    ["ko", true],
  ] as const) {
    const source = graph ? "with a subgraph" : "by the chain alone";
    it(`is whole at the width of a phone, and axe finds nothing, in ${language}, ${source}`, async () => {
      const stage = await openStage({ graph });
      const { page, errors } = await stage.page("#/", { language, width: 360, dark: language === "ko" });
      const { chain, storage, deployment, account } = stage.market;
      const [signer, worker] = [account(1), account(10)];
      await using conun = await Conun.connect({ rpc: chain.rpc, storage: storage.url, deployment, signer });
      const job = await conun.map(PRIMES, ["100"], { budget: con("1"), resolver: "votes", replicas: 1 });
      await job.settle();
      for (const place of [...places, `/job/${job.id}?task=0`, `/account/${worker.address}`]) {
        await page.goto(`${stage.url}#${place}`);
        await page.locator("h1").waitFor();
        await page.waitForFunction(() => document.querySelector("main .loading") === null);
        const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
        expect(overflow, `${place} is wider than the screen`).to.be.at.most(0);
        expect(await barriers(page), place).to.deep.equal([]);
      }
      expect(errors).to.deep.equal([]);
    });
  }

  it("begins at its top; the way back leads to where a page was left", async () => {
    const { page } = await (await openStage()).page("#/economy", { width: 360 });
    const scrolled = () => page.evaluate(() => scrollY);
    await page.getByRole("heading", { name: "Where fees go" }).waitFor();
    await page.getByRole("link", { name: "About" }).click();
    await page.getByRole("heading", { name: "Contracts" }).waitFor();
    // Where a page grows above what is read the browser scrolls along, to another number.
    await page.waitForFunction(() => document.querySelector("main .loading") === null);
    await page.mouse.wheel(0, 800);
    await page.waitForFunction(() => scrollY > 200 && history.state?.scrolled === scrollY);
    const left = await scrolled();
    await page.locator("nav a[href='#/economy']").dispatchEvent("click");
    await page.getByRole("heading", { name: "Where fees go" }).waitFor();
    expect(await scrolled()).to.equal(0);
    expect(await page.evaluate(() => document.activeElement?.id), "for screen readers").to.equal("main");
    await page.goBack();
    await page.waitForFunction((before) => Math.abs(scrollY - before) <= 1, left);
  });
});
