import { mkdirSync, mkdtempSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Conun, con } from "@conun/sdk";
import { expect } from "chai";
import type { Page } from "playwright-core";
import { hasBrowser, openStage, type Stage } from "../lib/stage.ts";

const PRIMES = readFileSync(new URL("../../../examples/primes/primes.wasm", import.meta.url));
/** Where docs/guides/app.md finds them; elsewhere, and thrown away with the machine's other leftovers, unless they are asked for. */
const isWanted = process.env.CONUN_PICTURES !== undefined;
const folder = isWanted
  ? join(import.meta.dirname, "../../../docs/pictures")
  : mkdtempSync(join(tmpdir(), "conun-pictures-"));

async function take(page: Page, name: string): Promise<void> {
  await page.waitForFunction(() => document.querySelector("main .loading") === null);
  await page.mouse.move(0, 0);
  const picture = await page.screenshot({ path: join(folder, `${name}.png`) });
  expect(picture.length).to.be.above(20_000);
}

describe("pictures of the web app", function () {
  this.timeout(240_000);
  let stage: Stage;

  before(async function () {
    if (!hasBrowser) return this.skip();
    stage = await openStage({ graph: true });
    mkdirSync(folder, { recursive: true });
  });

  it("show a market at work, and a job whose results are pictures", async () => {
    const { chain, deployment, storage } = stage.market;
    const signer = stage.market.account(1);
    await using conun = await Conun.connect({ rpc: chain.rpc, storage: storage.url, deployment, signer });
    const inputs = Array.from({ length: 60 }, (_, index) => String(50_000 * (index % 11) + 1000));
    await conun.map(PRIMES, inputs, { name: "Primes below many numbers", budget: con("5"), batchSize: 2 });

    const { page, errors } = await stage.page("#/new");
    // The landscape looks best, and takes longest.
    if (isWanted) await page.locator(".new-examples button, .examples button").last().click();
    await page.locator(".new-post > .button:enabled").waitFor({ timeout: 90_000 });
    await page.locator(".new-post > .button").click();
    await page.locator(".wallets button").first().click();
    await page.locator("dialog .terms").waitFor();
    await page.locator("dialog .button").first().click();
    await page.waitForURL(/#\/job\/0x/);
    await page.waitForFunction(() => document.querySelectorAll(".pictures img").length >= 24, null, {
      timeout: 120_000,
    });
    await page.setViewportSize({ width: 1280, height: 1180 });
    await take(page, "job");
    await page.setViewportSize({ width: 1280, height: 900 });
    await page.goto(`${stage.url}#/`);
    await page.locator("main canvas").first().waitFor();
    await take(page, "market");
    expect(errors).to.deep.equal([]);
  });
});
