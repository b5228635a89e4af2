import { readFileSync } from "node:fs";
import { Conun, con } from "@conun/sdk";
import { expect } from "chai";
import { startApp } from "../../../cli/src/local/app.ts";
import { startForgers } from "../../../cli/src/local/forgers.ts";
import { barriers } from "../lib/axe.ts";
import { startMarket } from "../lib/market.ts";
import { hasBrowser, visit } from "../lib/stage.ts";

const PRIMES = readFileSync(new URL("../../../examples/primes/primes.wasm", import.meta.url));
/** There are 168 primes below it; whoever reads half of the question finds other ones. */
const QUESTION = "1000";

describe("a wrong result in a real browser", function () {
  this.timeout(240_000);
  const stage = new AsyncDisposableStack();

  before(function () {
    if (!hasBrowser) this.skip();
  });
  after(() => stage.disposeAsync());

  it("is refuted from the page alone, over a reload; its dispute shows the step that decided, offline too", async () => {
    const { signal } = new AbortController();
    const market = await startMarket({ signal });
    stage.defer(() => market.stop());
    const { chain, deployment, storage } = market;
    const forgers = await startForgers(market, [market.account(10)], { signal, onError: () => undefined });
    stage.defer(() => forgers.stop());
    const app = await startApp(market, { port: 0 });
    if (app === undefined) throw new Error("The web app is not built: node scripts/prepare.ts app");
    stage.defer(() => app.stop());
    const signer = market.account(0);
    const conun = await Conun.connect({ rpc: chain.rpc, storage: [storage.url], deployment, signer });
    stage.defer(() => conun.close());
    const job = await conun.map(PRIMES, [QUESTION], {
      budget: con("1"),
      resolver: "proofs",
      timeouts: { verify: 600 },
    });
    for await (const { revealed } of job.progress()) if (revealed > 0) break;

    const { page, errors } = await visit(`${app.url}#/job/${job.id}?task=0`, { width: 360 });
    await page.getByRole("button", { name: "Compute it again here" }).click();
    await page.locator(".verdict.wrong").waitFor();
    await page.getByRole("button", { name: "Object to this result" }).click();
    await page.locator(".wallets button").first().click();
    await page.locator("dialog .terms", { hasText: "Your deposit" }).waitFor();
    await page.locator("dialog .actions .button").first().click();
    const objection = page.locator(".objections");
    await objection.getByText("open it again before").waitFor();
    const speak = (code: string) => page.evaluate((value) => localStorage.setItem("conun.language", value), code);
    await speak("ko");
    await page.reload();
    await objection.getByText("틀린 결과는 이제 인정되지 않습니다.").waitFor();
    await speak("en");
    await page.reload();
    await objection.getByText("Came back to you").waitFor();
    expect((await job.state()).batches.get(0n)?.assignments[0]?.status).to.equal("refuted");
    await page.goto(`${app.url}#/disputes`);

    await page.getByRole("link", { name: "The answer was wrong" }).click();
    await page.getByText("the result is wrong").waitFor();
    await page.getByText("168", { exact: true }).waitFor();
    await page.locator(".step").waitFor();
    expect(await page.locator(".rounds li").count()).to.equal(8);
    expect(await barriers(page)).to.deep.equal([]);

    const isReady = () => navigator.serviceWorker.ready.then(({ active }) => active?.state === "activated");
    await page.waitForFunction(isReady);
    expect(errors).to.deep.equal([]);
    await app.stop();
    await page.reload();
    await page.getByText("the result is wrong").waitFor();
  });
});
