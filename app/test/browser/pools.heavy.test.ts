import { readFileSync } from "node:fs";
import { Conun, con, createClient, createPool, getPoolWorkers } from "@conun/sdk";
import { expect } from "chai";
import { until } from "../../../test/lib/until.ts";
import { barriers } from "../lib/axe.ts";
import { hasBrowser, openStage } from "../lib/stage.ts";
import { installWallet } from "../lib/wallet.ts";

const PRIMES = readFileSync(new URL("../../../examples/primes/primes.wasm", import.meta.url));

describe("worker pools in the web app", function () {
  this.timeout(180_000);

  it("are created, and their members are added and removed by the manager only", async function () {
    if (!hasBrowser) return this.skip();
    const stage = await openStage();
    const { chain, deployment, account } = stage.market;
    const [reader, owner] = [account(2).address, account(10).address];
    const other = await createClient({ rpc: chain.rpc, deployment, signer: account(1) });
    const { pool } = await createPool(other, { name: "lab", members: [owner] }).finally(() => other.close());
    const { page, errors } = await stage.page("#/workers", {
      width: 360,
      before: (one) => installWallet(one, { rpc: chain.rpc, address: reader }),
    });
    const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
    const agree = async (name: string) => {
      const dialog = page.getByRole("dialog");
      await dialog.getByRole("button", { name, exact: true }).click();
      await dialog.waitFor({ state: "detached" });
    };

    await page.getByRole("link", { name: "Pools" }).click();
    await page.getByLabel("Name").fill("<b>lab</b>");
    expect(await page.getByRole("button", { name: "Create a pool" }).isDisabled()).to.equal(true);
    await page.getByLabel("Name").fill("lab");
    await press("Create a pool");
    await page.getByRole("button", { name: /Test Wallet/ }).click();
    await agree("Create a pool");

    await page.getByRole("link", { name: `Pool ${pool + 1}`, exact: true }).click();
    await page.getByText("This pool has no members").waitFor();
    await page.getByLabel("Address of the owner").fill(owner);
    await press("Add member");
    await agree("Add member");
    await page.locator(`table a[title="${owner}"]`).waitFor();
    // Without the notices about transactions, which cover part of so narrow a page.
    await page.reload();
    await page.getByRole("button", { name: "Remove" }).waitFor();
    expect(await barriers(page)).to.deep.equal([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).to.be.at.most(0);
    await press("Remove");
    await agree("Remove");
    await page.getByText("This pool has no members").waitFor();

    await page.goto(`${stage.url}#/pools/${pool}`);
    await page.locator(`table a[title="${owner}"]`).waitFor();
    expect(await page.getByRole("button", { name: /Remove|Add member/ }).count()).to.equal(0);
    await page.goto(`${stage.url}#/pools/999`);
    await page.getByText("There is no pool with this number.").waitFor();
    expect(errors).to.deep.equal([]);
  });

  for (const graph of [false, true]) {
    it(`names a private job's guarantee in lists, and never recomputes it, by ${graph ? "a subgraph" : "the chain"}`, async function () {
      if (!hasBrowser) return this.skip();
      const stage = await openStage({ graph });
      const { chain, deployment, storage, account } = stage.market;
      const signer = account(3);
      await using conun = await Conun.connect({ rpc: chain.rpc, storage: [storage.url], deployment, signer });
      const { pool } = await createPool(conun.client, { name: "private", members: [account(10).address] });
      await until(
        "the member publishes its key",
        async () => (await getPoolWorkers(conun.client, { pool })).length > 0,
      );
      const open = await conun.map(PRIMES, ["100"], { budget: con("1"), resolver: "votes", replicas: 1 });
      await open.settle();
      const secret = await conun.map(PRIMES, ["200"], { budget: con("1"), pool, private: true });
      await secret.settle();

      const { page, errors } = await stage.page(`#/account/${signer.address}`, {
        // The newest result is drawn.
        before: (fresh) => fresh.addInitScript("Math.random = () => 0.999999"),
      });
      const row = (job, hasText) =>
        page.locator(".posted > li", { has: page.locator(`a[href*='${job.id}']`), hasText });
      await row(secret, `Trust in the pool · Pool ${pool} · Private`).waitFor();
      await row(open, "Votes").waitFor();
      expect(await barriers(page)).to.deep.equal([]);

      await page.goto(`${stage.url}#/`);
      await page.locator(`.ticker a[href*='${secret.id}']`).first().waitFor();
      await page.locator(".lately").scrollIntoViewIfNeeded();
      await page.locator(`.lately > ul a[href*='${open.id}']`).waitFor();
      expect(await page.locator(`.lately > ul a[href*='${secret.id}']`).count()).to.equal(0);
      for (const place of ["#/", "#/earn"]) {
        await page.goto(stage.url + place);
        await page.getByRole("button", { name: "Check a result" }).click();
        await page.locator(".check-steps a").waitFor();
        expect(await page.locator(".check-steps a").getAttribute("href")).to.not.include(secret.id);
        await page.getByText("The result is correct.").waitFor();
      }
      expect(errors).to.deep.equal([]);
      await page.context().close();
    });
  }
});
