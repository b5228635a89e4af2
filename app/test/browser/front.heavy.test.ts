import { readFileSync } from "node:fs";
import { Conun, con } from "@conun/sdk";
import { expect } from "chai";
import { barriers } from "../lib/axe.ts";
import { launch } from "../lib/chromium.ts";
import { openAsPhone } from "../lib/measure.ts";
import { changeNetwork, hasBrowser, openStage, type Stage } from "../lib/stage.ts";

const PRIMES = readFileSync(new URL("../../../examples/primes/primes.wasm", import.meta.url));
const ACCOUNT = 2;
/** Bytes of compressed scripts that the front page may need. */
const MOST_BYTES = 47_000;
/** The same where it has to read the chain, and the names of jobs, by itself. */
const MOST_BY_CHAIN = 223_000;

describe("the front page in a real browser", function () {
  this.timeout(240_000);
  let stage: Stage;

  before(async function () {
    if (!hasBrowser) return this.skip();
    stage = await openStage();
  });

  it("shows results as they come, and anybody computes one of them again with a click", async () => {
    const { page, errors } = await stage.page();
    const { chain, deployment, storage, account } = stage.market;
    const signer = account(ACCOUNT);
    await using closing = new AsyncDisposableStack();
    const conun = await Conun.connect({ rpc: chain.rpc, storage: [storage.url], deployment, signer });
    closing.defer(() => conun.close());
    const job = await conun.map(PRIMES, ["100", "1000"], {
      budget: con("1"),
      batchSize: 1,
      resolver: "votes",
      replicas: 1,
    });
    await job.settle();
    await page.locator(".legend", { hasText: "final" }).waitFor();
    await page.locator(".lately").scrollIntoViewIfNeeded();
    await page.locator(".lately > ul a[href*='task=']").first().waitFor();
    await page.getByRole("button", { name: "Check a result" }).click();
    await page.getByText("The result is correct.").waitFor();
    // Other tests may have posted work on the same market: any result may have been drawn.
    await page.locator(".check-answer dd").last().waitFor();
    expect(await barriers(page)).to.deep.equal([]);
    expect(errors).to.deep.equal([]);
  });

  for (const graph of [false, true]) {
    it(`shows no stranger's output on a public network, unless the host lists it, ${graph ? "by a subgraph" : "by the chain"}`, async () => {
      const { market, page: open } = await openStage({ graph });
      const { chain, deployment, storage, account } = market;
      await using conun = await Conun.connect({
        rpc: chain.rpc,
        storage: [storage.url],
        deployment,
        signer: account(ACCOUNT),
      });
      const post = async (input: string) => {
        const job = await conun.map(PRIMES, [input], { budget: con("1"), resolver: "votes", replicas: 1 });
        await job.settle();
        return job.id;
      };
      const listed = await post("2000");
      const other = await post("3000");
      const { page, errors } = await open("#/", {
        context: { serviceWorkers: "block" },
        before: (fresh) => changeNetwork(fresh, { faucet: undefined, showcase: [listed] }),
      });
      await page.locator(`.ticker a[href*='${other}']`).first().waitFor();
      await page.locator(".lately").scrollIntoViewIfNeeded();
      await page.locator(".lately > ul", { hasText: "303" }).waitFor();
      const shown = await page.locator(".lately > ul :is(div, small)").allTextContents();
      expect(shown.filter((text) => text !== "")).to.deep.equal(["303"]);
      await page.getByRole("button", { name: "Check a result" }).click();
      await page.getByText("The result is correct.").waitFor();
      expect(await page.locator(".check-answer").count()).to.equal(0);
      expect(errors).to.deep.equal([]);
      await page.context().close();
    });
  }

  it("paints a picture with one lie, which a visitor without a wallet finds, and has a picture of", async () => {
    const { page, errors } = await stage.page();
    await page.getByRole("button", { name: "Paint it and play" }).click();
    await page.getByText("Pick the tile that you do not trust.").waitFor();
    await page.locator(".lie-board img").nth(23).waitFor();
    const tiles = page.locator(".lie-board button");
    // As a sharp eye does: of two neighbours, one is the other's mirror image.
    const pair = await page.evaluate(async () => {
      const pictures = [...document.querySelectorAll<HTMLImageElement>(".lie-board img")];
      await Promise.all(pictures.map((picture) => picture.decode()));
      const pixels = pictures.map((picture, tile) => {
        const pen = new OffscreenCanvas(120, 120).getContext("2d");
        if (tile % 2 === 1) pen?.setTransform(-1, 0, 0, 1, 120, 0);
        pen?.drawImage(picture, 0, 0);
        return String(pen?.getImageData(0, 0, 120, 120).data);
      });
      return pixels.flatMap((own, tile) => (own === pixels[tile ^ 1] ? [tile] : []));
    });
    expect(pair).to.have.length(2);
    const honest = pair.includes(0) ? 2 : 0;
    await tiles.nth(honest).click();
    await page.getByText(`Tile ${honest + 1} is correct`).waitFor();
    await page.locator(".lie .hashes.equal").waitFor();
    await page.getByRole("button", { name: "Let my browser find it" }).click();
    await page.locator(".lie .hashes.different").waitFor();
    const states = await tiles.evaluateAll((all) => all.map((tile) => tile.dataset.state));
    expect(states.indexOf("forged")).to.be.oneOf(pair);
    expect(await barriers(page)).to.deep.equal([]);
    const saving = page.waitForEvent("download");
    await page.getByRole("button", { name: "Share the image" }).click();
    const card = readFileSync(await (await saving).path());
    expect([card.toString("latin1", 1, 4), card.readUInt32BE(16)]).to.deep.equal(["PNG", 1080]);
    expect(errors).to.deep.equal([]);
    await page.context().close();
  });

  it("needs few scripts", async () => {
    const { url } = await openStage({ graph: true });
    const browser = await launch();
    const { scriptBytes } = await openAsPhone(browser, url).finally(() => browser.close());
    expect(scriptBytes).to.be.within(MOST_BYTES / 2, MOST_BYTES);
  });

  it("needs neither machine nor keys where there is no subgraph, and names jobs all the same", async () => {
    const { chain, deployment, storage, account } = stage.market;
    await using conun = await Conun.connect({
      rpc: chain.rpc,
      storage: [storage.url],
      deployment,
      signer: account(ACCOUNT),
    });
    const job = await conun.map(PRIMES, ["100"], {
      budget: con("1"),
      resolver: "votes",
      replicas: 1,
      name: "Few primes",
    });
    await job.settle();
    await using browser = await launch();
    const { scriptBytes } = await openAsPhone(browser, stage.url, "Few primes");
    expect(scriptBytes).to.be.within(MOST_BY_CHAIN / 2, MOST_BY_CHAIN);
  });
});
