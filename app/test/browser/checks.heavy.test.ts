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
    const download = async (name) => {
      const saving = page.waitForEvent("download");
      await page.getByRole("button", { name }).click();
      return [(await saving).suggestedFilename(), await readFile(await (await saving).path())];
    };
    const rowsOf = (table) => String(table).split("\r\n").slice(1, -1);
    await page
      .locator(".job-state", { hasText: "2 of 3 results are here. 2 results are suspect and may be wrong." })
      .waitFor();
    await page.getByRole("img", { name: "Batches: suspect 2, refunded 1" }).waitFor();
    await page.locator(".answers .job-suspect").nth(1).waitFor();
    await page.locator(".job-timeline").getByRole("img", { name: "computed 2, proved wrong 1" }).waitFor();
    expect(await barriers(page)).to.deep.equal([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).to.be.at.most(390);
    const [name, table] = await download("Download as one table");
    expect(name).to.match(/\.suspect\.csv$/);
    expect(rowsOf(table).map((row) => row.includes("suspect"))).to.deep.equal([false, true, true]);
    const [, archive] = await download("Download all files");
    expect(Object.keys(unzipSync(archive))).to.deep.equal(["1.txt.suspect", "2.txt.suspect"]);
    await page.locator(".answers .line").first().click();
    await page.locator("dialog").getByText("This result may be wrong").waitFor();
    await page.getByRole("button", { name: "Close" }).click();

    await page.getByRole("button", { name: "Recompute the suspect results" }).click();
    await page.locator(".answers .line", { hasText: "430" }).waitFor();
    await page.getByText("suspect").first().waitFor({ state: "detached" });
    const [plain, corrected] = await download("Download as one table");
    expect(plain).not.to.include("suspect");
    expect(rowsOf(corrected).slice(1)).to.deep.equal(["2000,303,", "3000,430,"]);
    expect(errors).to.deep.equal([]);
    await page.context().close();
  });

  it("has its lies found unasked, the right results in their place, and all of them refuted by one objection", async () => {
    const { page, errors } = await visit(`${app.url}#/new`, { context: { serviceWorkers: "block" } });
    const program = { name: "primes.wasm", mimeType: "application/wasm", buffer: PRIMES };
    await page.locator("input[type=file][accept*='.wasm']").first().setInputFiles(program);
    await page.locator("[data-drop=inputs]").getByRole("radio").nth(1).check({ force: true });
    await page.locator("#new-text").fill(ROWS.map((row) => row.split(",")[0]).join("\n"));
    await page.locator(".new-more summary").click();
    await page.locator("#new-resolver").selectOption("proofs");
    await page.locator("#new-batch-size").fill("1");
    await page.locator("#new-window").fill("600");
    await page.locator("#new-confidence").fill("0.99");
    await page.locator(".costs", { hasText: "Every result" }).waitFor();
    await page.locator(".tried", { hasText: "430" }).waitFor();
    await page.locator(".new-post > .button:enabled").click();
    await page.locator(".wallets button").first().click();
    await page.locator("dialog .terms").waitFor();
    await page.locator("dialog .button").first().click();

    await page.getByText("All 3 results are here. Wrong submissions: 3.").waitFor();
    await page.locator(".job-checks", { hasText: "Every result was checked." }).waitFor();
    await page.locator(".answers .line", { hasText: "430" }).waitFor();
    expect(await barriers(page)).to.deep.equal([]);
    await page.reload();
    const saving = page.waitForEvent("download");
    await page.getByRole("button", { name: "Download as one table" }).click();
    const table = await readFile(await (await saving).path(), "utf8");
    expect(table.split("\r\n").slice(1, -1)).to.deep.equal(ROWS);

    await page.getByRole("button", { name: "Challenge all 3" }).click();
    await page.locator("dialog .terms", { hasText: "Your cost even if you win" }).waitFor();
    await page.locator("dialog .actions .button").first().click();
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
