import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Hub, startHub } from "@conun/pay-node";
import { type Client, con, createClient } from "@conun/sdk";
import { developmentAddress, developmentSigner, openPayStore } from "@conun/sdk/node";
import { Purse, Till, tokenContract } from "@conun/sdk/pay";
import { expect } from "chai";
import { unpack } from "./data/archive.ts";
import { ACCOUNTS, type PaymentFacts } from "./data/payments.ts";
import { fixturesWith, resumeChain } from "./lib/fixtures.ts";

for (const { commit, path, facts } of fixturesWith<PaymentFacts>("payments")) {
  describe(`the payment hub, POS terminal and payment channel that ${commit} wrote`, function () {
    this.timeout(240_000);
    const { deployment, time } = facts;
    const stack = new AsyncDisposableStack();
    let client: Client;
    let hub: Hub;
    let till: Till;
    let purse: Purse;

    const balanceOf = async (account: number): Promise<bigint> =>
      (await tokenContract(client, deployment.token).read("balanceOf", [developmentAddress(account)]))[0];

    before(async () => {
      const folder = mkdtempSync(join(tmpdir(), "conun-released-"));
      stack.defer(() => rmSync(folder, { recursive: true, force: true }));
      unpack(join(path, "payments.br"), folder);
      const chain = stack.adopt(await resumeChain(join(path, "payments-chain.br"), time), (one) => one.stop());
      const resumed = Date.now();
      const now = (): number => time * 1000 + Date.now() - resumed;
      client = await createClient({ rpc: chain.url, deployment, signer: developmentSigner(ACCOUNTS.hub) });
      stack.defer(() => client.close());
      hub = stack.use(await startHub({ client, folder: join(folder, "hub"), now }));
      const device = { client, hub: hub.url, now };
      till = (await Till.load({
        ...device,
        store: stack.use(await openPayStore(join(folder, "till.sqlite"))),
      })) as Till;
      purse = (await Purse.load({
        ...device,
        store: stack.use(await openPayStore(join(folder, "purse.sqlite"))),
      })) as Purse;
    });
    after(() => stack.disposeAsync());

    it("open with their payments, sales and refunds", async () => {
      const status = await hub.status();
      expect(status).to.include({ payments: 2, purses: 1 });
      expect(status.tokens[0]?.unclaimed).to.equal(con("30"));
      expect(status.tills.map(({ id, total }) => [id, total])).to.deep.equal([[till.id, con("29.7")]]);
      const sales = (await till.sales()).map(({ order, refunds }) => [order.text, refunds.map(({ amount }) => amount)]);
      expect(sales).to.deep.equal([["sold", [con("1")]]]);
      expect(await purse.status()).to.include({ spent: con("30"), reserved: con("4"), balance: con("66") });
    });

    it("complete the payments that were open", async () => {
      await till.sync();
      const [offline] = await purse.history();
      await purse.confirm((await till.take(String(offline?.code))).guarantee);
      await purse.pay(facts.unpaid);
      await till.sync();
      expect((await till.sales()).map(({ order }) => order.text)).to.deep.equal([
        "sold",
        "known to the hub",
        "signed offline",
        "unpaid",
      ]);
    });

    it("settle on chain, at the recorded fee of 1%", async () => {
      expect((await hub.settle()).problems).to.deep.equal([]);
      expect(await purse.close()).to.equal(con("60"));
      expect((await till.close()).state).to.equal("closed");
      expect(await balanceOf(ACCOUNTS.customer)).to.equal(con("61"));
      expect(await balanceOf(ACCOUNTS.merchant)).to.equal(con("38.6"));
    });
  });
}
