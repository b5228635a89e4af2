import { readFile } from "node:fs/promises";
import { Conun, con } from "@conun/sdk";
import { expect } from "chai";
import { unzipSync } from "fflate";
import { startApp } from "../../../cli/src/local/app.ts";
import { startForgers } from "../../../cli/src/local/forgers.ts";
import { startSubgraph } from "../../../subgraph/node/subgraph.ts";
import { until } from "../../../test/lib/until.ts";
import { barriers } from "../lib/axe.ts";
import { startMarket } from "../lib/market.ts";
import { changeNetwork, hasBrowser, visit } from "../lib/stage.ts";

const PRIMES = await readFile(new URL("../../../examples/primes/primes.wasm", import.meta.url));
/** Bounds, and the primes below each; whoever reads half of a bound finds fewer. */
const ROWS = ["1000,168", "2000,303", "3000,430"];

async function download(page, name) {
  const saving = page.waitForEvent("download");
  await page.getByRole("button", { name }).click();
  return [(await saving).suggestedFilename(), await readFile(await (await saving).path())];
}
const rowsOf = (table) => String(table).split("\r\n").slice(1, -1);

/** Keeps the page from loading a script until the returned function is called, as a slow device would. */
async function holdBack(page, script) {
  const { promise, resolve } = Promise.withResolvers();
  await page.context().route(script, (route) => promise.then(() => route.continue()));
  return resolve;
}

describe("a job that a liar works on, in a real browser", function () {
  this.timeout(300_000);
  const stage = new AsyncDisposableStack();

  const { signal } = new AbortController();
  let market: Awaited<ReturnType<typeof startMarket>>;
  let app: Awaited<ReturnType<typeof startApp>>;

  before(async function () {
    if (!hasBrowser) this.skip();
    market = await startMarket({ signal });
    stage.defer(() => market.stop());
    const forgers = await startForgers(market, [market.account(10)], { signal, onError: () => undefined });
    stage.defer(() => forgers.stop());
    app = await startApp(market, { port: 0 });
    if (app === undefined) throw new Error("The web app is not built: node scripts/prepare.ts app");
    stage.defer(() => app.stop());
  });
  after(() => stage.disposeAsync());

  it("marks a refuted worker's other results for a visitor, until they are recomputed", async () => {
    const { chain, storage, deployment } = market;
    const signer = market.account(7);
    await market.give(signer.address, con("100"));
    await using conun = await Conun.connect({ rpc: chain.rpc, deployment, storage: storage.url, signer });
    const inputs = ROWS.map((row) => row.split(",")[0]);
    const options = { budget: con("10"), batchSize: 1, auditRate: 0, timeouts: { verify: 600 } };
    const job = await conun.map(PRIMES, inputs, options);
    await until("all results", async () =>
      (await Promise.all([0n, 1n, 2n].map((b) => job.resultsOf(b)))).every(Boolean),
    );
    await job.leave();
    await job.challenge(await job.contestable(await job.recheck(0)));

    const { page, errors } = await visit(`${app.url}#/job/${job.id}`, { width: 390 });
    await page
      .locator(".job-state", { hasText: "2 of 3 results are here. 2 results are suspect and may be wrong." })
      .waitFor();
    await page.getByRole("img", { name: "Batches: suspect 2, refunded 1" }).waitFor();
    await page.locator(".answers .job-suspect").nth(1).waitFor();
    await page.locator(".job-timeline").getByRole("img", { name: "computed 2, proved wrong 1" }).waitFor();
    expect(await barriers(page)).to.deep.equal([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).to.be.at.most(390);
    const [name, table] = await download(page, "Download as one table");
    expect(name).to.match(/\.suspect\.csv$/);
    expect(rowsOf(table).map((row) => row.includes("suspect"))).to.deep.equal([false, true, true]);
    const [, archive] = await download(page, "Download all files");
    expect(Object.keys(unzipSync(archive))).to.deep.equal(["1.txt.suspect", "2.txt.suspect"]);
    await page.locator(".answers .line").first().click();
    await page.locator("dialog").getByText("This result may be wrong").waitFor();
    await page.getByRole("button", { name: "Close" }).click();

    await page.getByRole("button", { name: "Recompute the suspect results" }).click();
    await page.locator(".answers .line", { hasText: "430" }).waitFor();
    await page.getByText("suspect").first().waitFor({ state: "detached" });
    const [plain, corrected] = await download(page, "Download as one table");
    expect(plain).not.to.include("suspect");
    expect(rowsOf(corrected).slice(1)).to.deep.equal(["2000,303,", "3000,430,"]);
    expect(errors).to.deep.equal([]);
    await page.context().close();
  });

  it("has its lies found unasked, the right results in their place, and all of them refuted without a click", async () => {
    const { page, errors } = await visit(`${app.url}#/new`, { context: { serviceWorkers: "block" } });
    const program = { name: "primes.wasm", mimeType: "application/wasm", buffer: PRIMES };
    await page.locator(".editor textarea").waitFor();
    await page.locator("input[type=file][accept*='.wasm']").first().setInputFiles(program);
    await page.locator("[data-drop=inputs]").getByRole("radio").nth(1).check({ force: true });
    await page.locator("#new-text").fill(ROWS.map((row) => row.split(",")[0]).join("\n"));
    await page.locator(".new-more summary").click();
    await page.locator("#new-resolver").selectOption("proofs");
    await page.locator("#new-batch-size").fill("1");
    await page.locator("#new-window").fill("600");
    await page.locator(".costs", { hasText: "Every result" }).waitFor();
    expect(await page.locator("#new-confidence").getAttribute("placeholder")).to.equal("0.99");
    await page.locator(".tried", { hasText: "430" }).waitFor();
    await page.locator(".new-post > .button:enabled").click();
    await page.locator(".wallets button").first().click();
    await page.locator("dialog .terms").waitFor();
    const letCompute = await holdBack(page, /\/worker-[\w-]{8}\.js/);
    const letDispute = await holdBack(page, /\/trace-worker-[^/]+\.js/);
    await page.evaluate(() => {
      const note = () => {
        window.allClear ??= /no wrong result|All 3 results are here(?!\. Wrong)/.exec(document.body.textContent)?.[0];
      };
      new MutationObserver(note).observe(document.body, { subtree: true, childList: true, characterData: true });
    });
    await page.locator("dialog .button").first().click();

    const [early, marked] = await download(page, "Download as one table");
    expect(early).to.match(/\.unchecked\.csv$/);
    for (const row of rowsOf(marked)) expect(row).to.match(/,(unchecked: the checks were not finished|no result)$/);
    await page.getByText("Workers have submitted 3 of 3 results. The checks are not finished.").waitFor();
    expect(await page.locator(".job-checks").textContent()).not.to.match(/recomputed [1-9]/);
    const { page: visitor } = await visit(page.url(), { language: "ko" });
    const [, archive] = await download(visitor, "파일 모두 내려받기");
    expect(Object.keys(unzipSync(archive))).to.deep.equal([0, 1, 2].map((task) => `${task}.txt.unchecked`));
    const [korean, theirs] = await download(visitor, "표 하나로 내려받기");
    expect(korean).to.match(/\.unchecked\.csv$/);
    expect(rowsOf(theirs).map((row) => row.includes("검사 전"))).to.deep.equal([true, true, true]);
    await visitor.context().close();

    const letPack = await holdBack(page, /\/archive-[^/]+\.js/);
    const packing = download(page, "Download all files");
    await page.getByText("0 of 3 packed").waitFor();
    letCompute();
    await page.getByText("All 3 results are here. Wrong submissions: 3.").waitFor();
    await page.locator(".job-checks", { hasText: "Every result was checked." }).waitFor();
    await page.locator(".answers .line", { hasText: "430" }).waitFor();
    expect(await barriers(page)).to.deep.equal([]);
    expect(await page.evaluate(() => window.allClear)).to.equal(undefined);
    letPack();
    const packed = Object.values(unzipSync((await packing)[1])).map((bytes) => Number(Buffer.from(bytes)));
    expect(packed, "a download that began before the checks").to.deep.equal([168, 303, 430]);
    const [name, table] = await download(page, "Download as one table");
    expect([/^conun-\w+\.csv$/.test(name), rowsOf(table)]).to.deep.equal([true, ROWS]);

    await page.locator(".objections").getByText("3 challenges").waitFor();
    letDispute();
    await page.locator(".objections").getByText("3 challenges: 3 won.").waitFor({ timeout: 180_000 });
    await page.getByText("Rejected and not paid: 3.").waitFor();

    await page.goto(`${app.url}#/me`);
    await page.locator("main").getByText("Your reward").first().waitFor();
    expect(await page.getByText("Nothing is waiting for you").count()).to.equal(0);

    // The rewards are on the chain: a browser that knows nothing of the objections counts them, too.
    const listed = page.locator("ul.due li", { hasText: "Reward for a challenge" });
    expect(await listed.count(), "each is told once").to.equal(0);
    await page.addInitScript(() => localStorage.removeItem("conun.objections"));
    await page.reload();
    await listed.nth(2).waitFor();
    expect(await page.locator(".where-bar .due").count()).to.equal(1);
    const { chain, storage, deployment } = market;
    const subgraph = await startSubgraph({ rpc: chain.rpc, storage: storage.url, deployment, signal });
    stage.defer(() => subgraph.stop());
    await changeNetwork(page, { subgraph: subgraph.url });
    const told = page.waitForResponse(
      async (one) => one.url() === subgraph.url && /"rewards":\[\{/.test(await one.text()),
    );
    await page.reload();
    await told;
    await listed.nth(2).waitFor();
    expect(errors).to.deep.equal([]);
    await page.context().close();
  });
});
