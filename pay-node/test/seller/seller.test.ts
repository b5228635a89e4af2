import { deepEqual, equal, match, ok, rejects } from "node:assert/strict";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { batchSettlementAbi, X402_ADDRESSES } from "@conun/contracts";
import { type Address, CON } from "@conun/sdk";
import { PayContract, tokenContract } from "@conun/sdk/pay";
import { decodePaymentRequiredHeader, encodePaymentSignatureHeader } from "@x402/core/http";
import type { PaymentPayload } from "@x402/core/types";
import type { BatchSettlementDepositPayload } from "@x402/evm";
import { wrapFetchWithPayment } from "@x402/fetch";
import { openPayChain, type PayChain } from "../../../test/lib/pay-chain.ts";
import { until } from "../../../test/lib/until.ts";
import { Allowance } from "../../src/seller/allowance.ts";
import { type Seller, type SellerOptions, startSeller } from "../../src/seller/seller.ts";
import { type Held, SCHEMES, type Scheme, type Terms } from "../../src/seller/types.ts";
import { balanceOf, x402Buyer } from "../lib/buyer.ts";

const URL = "http://shop.example/article";
const [PRICE, USED, MEANS] = [10_000n, 4_000n, 1_000_000n];

describe("a seller", function () {
  this.timeout(120_000);
  const folder = mkdtempSync(join(tmpdir(), "conun-seller-"));
  const errors: unknown[] = [];
  let chain: PayChain;
  let options: SellerOptions;
  let seller: Seller;
  let terms: Terms;

  before(async () => {
    chain = await openPayChain();
    const { wallet: signer } = await chain.account({ coins: CON });
    const connection = { rpc: chain.node.url, deployment: chain.deployment, signer, pollingMs: 20 };
    const stablecoins = [{ address: chain.dollar }];
    options = { connection, dataDir: join(folder, "0"), stablecoins, onError: (error) => errors.push(error) };
    seller = await startSeller(options);
    const prices = [
      { token: chain.dollar, amount: PRICE },
      { token: chain.deployment.token, amount: CON },
    ];
    terms = { prices, subject: "article", description: "An article" };
  });
  afterEach(() => deepEqual(errors.splice(0), []));
  after(async () => {
    await seller?.stop();
    await chain?.close();
    rmSync(folder, { recursive: true });
  });

  async function buyer(scheme: Scheme, token: Address = chain.dollar, means: object = { dollars: MEANS }) {
    const account = await chain.account(means);
    const x402 = x402Buyer(account.wallet.privateKey, chain.node.url, scheme, token);
    const shop = (end: (held: Held) => Promise<HeadersInit>): typeof fetch => {
      return async (input, init) => {
        const held = await seller.hold(new Request(input, init), terms);
        return held instanceof Response ? held : new Response("text", { headers: await end(held) });
      };
    };
    const taking = shop(async (held) => (await held.take(token === chain.dollar ? USED : undefined)).headers);
    return {
      ...account,
      ...x402,
      conun: account.client,
      buy: () => wrapFetchWithPayment(taking, x402.client)(URL),
      fail: () =>
        wrapFetchWithPayment(
          shop((held) => held.giveBack()),
          x402.client,
        )(URL),
      refund: () => x402.channel.refund(URL, { fetch: taking }),
      sign: async () => x402.client.createPaymentPayload(asked(await seller.hold(new Request(URL), terms))),
      balance: () => balanceOf(account.client, token),
    };
  }
  const asked = (answer: Held | Response) => {
    ok(answer instanceof Response && answer.status === 402);
    return decodePaymentRequiredHeader(answer.headers.get("payment-required") ?? "");
  };
  const paying = (payment: PaymentPayload): Request =>
    new Request(URL, { headers: { "payment-signature": encodePaymentSignatureHeader(payment) } });
  const hold = (payment: PaymentPayload, at = terms) => seller.hold(paying(payment), at);
  const own = () => balanceOf(seller.conun.client, chain.dollar);

  for (const scheme of SCHEMES) {
    it(`takes what was used by ${scheme}, and nothing for work that failed`, async () => {
      await seller.collect();
      const [payer, before] = [await buyer(scheme), await own()];
      await payer.fail();
      equal(await (await payer.buy()).text(), "text");
      if (scheme === "batch-settlement") await payer.refund();
      await seller.collect();
      const paid = scheme === "exact" ? PRICE : USED;
      deepEqual([await payer.balance(), await own()], [MEANS - paid, before + paid]);
    });

    it(`lets one payment by ${scheme} buy one piece of work`, async () => {
      const payment = await (await buyer(scheme)).sign();
      const [held, refused] = await Promise.all([hold(payment), hold(payment)]);
      match(asked(refused).error ?? "", /busy|in_use/);
      asked(await hold(payment));
      const sold = await (held as Held).take();
      asked(await hold(payment));
      deepEqual(seller.soldTo(paying(payment), terms.subject), sold);
      equal(seller.soldTo(paying(payment), "another article"), undefined);
    });
  }

  it("sends the rest of an exact payment back where only a part of the work was done", async () => {
    const payer = await buyer("exact");
    equal((await ((await hold(await payer.sign())) as Held).take(USED, true)).amount, USED);
    await seller.collect();
    equal(await payer.balance(), MEANS - USED);
  });

  it("takes CON from payers without coins, but for an escrow, which needs Permit2 approved", async () => {
    const con = chain.deployment.token;
    for (const scheme of SCHEMES) {
      const needsCoins = scheme === "auth-capture";
      const payer = await buyer(scheme, con, { con: 10n * CON, ...(needsCoins && { coins: CON }) });
      if (needsCoins) await tokenContract(payer.conun, con).write("approve", [X402_ADDRESSES.permit2, CON]);
      equal((await payer.buy()).status, 200);
    }
    await seller.collect();
    equal(await balanceOf(seller.conun.client, con), 3n * CON);
    equal(seller.takings().tokens.at(-1)?.amount, 3n * CON);
  });

  it("does no work and spends no gas for a payer who has moved the money away", async () => {
    for (const scheme of SCHEMES) {
      const payer = await buyer(scheme, chain.dollar, { dollars: MEANS, coins: CON });
      const payment = await payer.sign();
      const dollar = new PayContract(payer.conun, chain.dollar, ["function transfer(address, uint256)"]);
      await dollar.write("transfer", [chain.dollar, MEANS]);
      const { gas } = seller.takings();
      match(asked(await hold(payment)).error ?? "", /insufficient/);
      equal(seller.takings().gas, gas);
    }
  });

  it("keeps to a price that it has told, and to no other", async () => {
    const payer = await buyer("exact");
    const dearer = { ...terms, prices: [{ token: chain.dollar, amount: 2n * PRICE }] };
    const payment = await payer.sign();
    equal(asked(await hold(payment, { ...dearer, subject: "film" })).error, "invalid_payment_requirements");
    equal((await ((await hold(payment, dearer)) as Held).take()).amount, PRICE);
  });

  it("asks at least for its gas, and refuses small deposits and vouchers that it could not claim", async () => {
    const cheap = { ...terms, prices: [{ token: chain.dollar, amount: 1n }] };
    const [channel, ...others] = asked(await seller.hold(new Request(URL), cheap)).accepts;
    ok(channel?.amount === "1" && others.every(({ amount }) => BigInt(amount) > 1n));
    const payment = await (await buyer("batch-settlement")).sign();
    const { deposit, voucher } = payment.payload as BatchSettlementDepositPayload;
    const changed = async (fields: object) =>
      asked(await hold({ ...payment, payload: { ...payment.payload, ...fields } })).error;
    match((await changed({ deposit: { ...deposit, amount: "2" } })) ?? "", /min_deposit/);
    const signature = voucher.signature.replace(/1[bc]$/, (v) => (v === "1b" ? "00" : "01"));
    equal(await changed({ voucher: { ...voucher, signature } }), "invalid_payload");
    equal(await changed({ type: "claim", claims: [] }), "invalid_payload");
    equal(await changed({ deposit: { ...deposit, authorization: { erc3009Authorization: {} } } }), "invalid_payload");
  });

  it("claims at once when a payer begins to withdraw, and takes no more of that channel", async () => {
    await seller.collect();
    const [payer, before] = [
      await buyer("batch-settlement", chain.dollar, { dollars: MEANS, coins: CON }),
      await own(),
    ];
    await payer.buy();
    const { channelConfig } = (await payer.sign()).payload;
    const channels = new PayContract(payer.conun, X402_ADDRESSES.channels, batchSettlementAbi);
    await channels.write("initiateWithdraw", [channelConfig, 5n * PRICE]);
    await until("the claim", async () => (await own()) === before + USED);
    equal(asked(await payer.buy()).error, "channel_withdrawal_pending");
  });

  it("gives back after a crash what it held, and knows its channels", async () => {
    const payers = await Promise.all(SCHEMES.map((scheme) => buyer(scheme)));
    await payers[0]?.buy();
    for (const payer of payers) ok(!((await hold(await payer.sign())) instanceof Response));
    await rejects(startSeller(options), { code: "SELLER_BOOKS_UNUSABLE", message: /in use/ });
    // The disk as a kill would leave it.
    const dataDir = join(folder, "1");
    cpSync(options.dataDir, dataDir, { recursive: true });
    await seller.stop();
    seller = await startSeller({ ...options, dataDir, freeTransactions: 5 });
    await payers[0]?.refund();
    const balances = () => Promise.all(payers.map((payer) => payer.balance()));
    await until("the money", async () => `${await balances()}` === `${[MEANS - USED, MEANS, MEANS]}`);
    // That refund was all that is sent for one payer in a day.
    const refused = await payers[0]?.buy();
    deepEqual([refused?.status, refused?.headers.get("retry-after")], [503, "600"]);
  });
});

describe("an allowance of transactions", () => {
  it("is shared by payers, and fills up in a day", () => {
    let now = 0;
    const allowance = new Allowance(10, () => now);
    allowance.use("a", 2);
    deepEqual([allowance.allows("a"), allowance.allows("b")], [false, true]);
    for (const payer of "bcde") allowance.use(payer, 2);
    equal(allowance.allows("f"), false);
    now += 43_200_000;
    deepEqual([allowance.allows("a"), allowance.allows("f")], [true, true]);
  });
});
