import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { type Address, Conun, con, getRestingRewards, getRewardClaim, getWindowEnd } from "@conun/sdk";
import { expect } from "chai";
import { startApp } from "../../../cli/src/local/app.ts";
import { hireCrew } from "../../../cli/src/local/crew.ts";
import { startForgers } from "../../../cli/src/local/forgers.ts";
import { isOnGeth } from "../../../test/lib/chosen-node.ts";
import type { Objection } from "../../src/core/objection.ts";
import { barriers } from "../lib/axe.ts";
import { startMarket } from "../lib/market.ts";
import { hasBrowser, visit } from "../lib/stage.ts";
import { installWallet, walletOf } from "../lib/wallet.ts";

const PRIMES = readFileSync(new URL("../../../examples/primes/primes.wasm", import.meta.url));
/** There are 168 primes below it; whoever reads half of the question finds other ones. */
const QUESTION = "1000";
const WINDOW = 600;
const KEPT = "conun.objections";

describe("a wrong result in a real browser", function () {
  this.timeout(240_000);
  const stage = new AsyncDisposableStack();

  before(function () {
    if (!hasBrowser) this.skip();
  });
  after(() => stage.disposeAsync());

  it("is refuted from the page alone, over a reload; pledges are opened; its dispute shows the step that decided, offline too", async () => {
    const { signal } = new AbortController();
    const market = await startMarket({ quarantine: 4 * WINDOW, signal });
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
      timeouts: { verify: WINDOW },
    });
    for await (const { revealed } of job.progress()) if (revealed > 0) break;
    const lie = { jobId: job.id, batch: 0n, slot: 0, turn: 0 };
    expect(await job.pledge(lie), "the requester knows it too").to.equal(true);

    const { page, errors } = await visit(`${app.url}#/job/${job.id}?task=0`, { width: 360 });
    await page.getByRole("button", { name: "Recompute it here" }).click();
    await page.locator(".verdict.wrong").waitFor();
    await page.getByRole("button", { name: "Challenge this result" }).click();
    await page.locator(".wallets button").first().click();
    await page.locator("dialog .terms", { hasText: "Your bond" }).waitFor();
    await page.locator("dialog .actions .button").first().click();
    const objection = page.locator(".objections");
    await objection.getByText("open it again before").waitFor();
    const speak = (code: string) => page.evaluate((value) => localStorage.setItem("conun.language", value), code);
    await speak("ko");
    await page.reload();
    await objection.getByText("틀린 결과는 이제 인정되지 않습니다.").waitFor();
    await speak("en");
    await page.reload();
    await objection.getByText("Returned to you").waitFor();
    expect((await job.state()).batches.get(0n)?.assignments[0]?.status).to.equal("refuted");
    await objection.getByText("Reveal it before").waitFor();

    // Pledges wait for a window, and on a real node that takes its ten minutes.
    if (!isOnGeth) {
      const owners = [11, 12].map((index) => ({ owner: market.account(index) }));
      const crew = await hireCrew(market, owners, { logLevel: "silent", signal });
      stage.defer(() => crew.stop());
      const { client } = conun;
      const isShown = async () =>
        (await job.state()).batches.get(0n)?.status === "settled" ||
        (await getWindowEnd(client, { spec: job.spec, batch: 0n })) !== 0;
      while (!(await isShown())) await sleep(200);
      await market.pass(WINDOW + 1);
      await job.wait();
      const [kept] = JSON.parse(await page.evaluate((key) => localStorage.getItem(key) ?? "", KEPT)) as [Objection];
      const claimOf = async (account: Address) => (await getRewardClaim(client, { ...lie, account })).kind;
      const requester = signer.address as Address;

      // A wallet of the browser is asked for nothing until its reader wants that.
      const other = await visit(`${app.url}#/me`, {
        before: (one) => installWallet(one, { rpc: chain.rpc, address: requester }),
      });
      await other.page.getByRole("button", { name: "Choose an account" }).click();
      await other.page.getByText("Test Wallet").click();
      await other.page.getByRole("button", { name: "Send", exact: true }).waitFor();
      const own = JSON.stringify([{ ...kept, account: requester, pledged: "sealed" }]);
      await other.page.evaluate(([key, value]) => localStorage.setItem(key, value), [KEPT, own] as const);
      await other.page.reload();
      const open = other.page.locator(".objections").getByRole("button", { name: "Reveal my commitment" });
      await open.waitFor();
      expect(await walletOf(other.page).calls()).not.to.include("eth_sendTransaction");
      await open.click();
      await other.page.locator("dialog .actions .button").first().click();
      await other.page.locator(".objections").getByText("Your reward").waitFor();
      expect([await claimOf(requester), other.errors]).to.deep.equal(["none", []]);

      // A pocket that is open needs no question.
      await page.reload();
      await objection.getByText("Your reward").waitFor();
      await objection.getByText("Reveal it before").waitFor({ state: "detached" });
      expect(await claimOf(kept.account)).to.equal("none");
      const rewards = await getRestingRewards(client, { accounts: [requester, kept.account] });
      expect(rewards.map(({ beneficiary }) => beneficiary)).to.have.members([requester, kept.account]);
    }
    await page.goto(`${app.url}#/disputes`);

    await page.getByRole("link", { name: "The result was wrong" }).click();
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
