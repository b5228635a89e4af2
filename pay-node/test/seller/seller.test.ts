import { deepEqual, equal, match, ok, rejects } from "node:assert/strict";
import { cpSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { batchSettlementAbi, X402_ADDRESSES } from "@conun/contracts";
import { type Address, CON } from "@conun/sdk";
import { PayContract, tokenContract } from "@conun/sdk/pay";
import { decodePaymentRequiredHeader, encodePaymentSignatureHeader } from "@x402/core/http";
import type { PaymentPayload } from "@x402/core/types";
import type { BatchSettlementDepositPayload } from "@x402/evm";
import { wrapFetchWithPayment } from "@x402/fetch";
import { itWithAnvil } from "../../../test/lib/chosen-node.ts";
import { openPayChain, type PayChain } from "../../../test/lib/pay-chain.ts";
import { until } from "../../../test/lib/until.ts";
import { Allowance } from "../../src/seller/allowance.ts";
import { Books } from "../../src/seller/books.ts";
import { type Seller, type SellerOptions, startSeller } from "../../src/seller/seller.ts";
import { type Held, SCHEMES, type Scheme, type Terms } from "../../src/seller/types.ts";
import { balanceOf, x402Buyer } from "../lib/buyer.ts";
import { garbage, meansTheSame, mutationsOf, valueAt } from "../lib/mutations.ts";
import { gasUsedSince, makeWallet } from "../lib/wallets.ts";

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
      through: (end: Parameters<typeof shop>[0]) => wrapFetchWithPayment(shop(end), x402.client)(URL),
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

  /** Has a contract wallet pay once in CON. @returns The refusal or status, and the gas of the seller's transactions. */
  async function paidByWallet(scheme: Scheme, gas: number, cheap: Parameters<typeof makeWallet>[3], times = 1) {
    const con = chain.deployment.token;
    const payer = await buyer(scheme, con, { con: 100n * CON, coins: CON });
    await tokenContract(payer.conun, con).write("approve", [X402_ADDRESSES.permit2, 100n * CON]);
    await makeWallet(chain, payer.address, gas, cheap);
    await seller.collect();
    const block = Number(await chain.node.request("eth_blockNumber"));
    let answer = new Response();
    for (let i = 0; i < times; i++) answer = await payer.buy();
    await seller.collect();
    const used = await gasUsedSince(chain, seller.address, block);
    return { outcome: answer.status === 402 ? asked(answer).error : answer.status, gas: Math.max(0, ...used) };
  }

  for (const scheme of SCHEMES) {
    itWithAnvil(`caps the gas that a contract wallet can burn by ${scheme}`, async () => {
      const sly = await paidByWallet(scheme, 10_000_000, "gasIsLow");
      ok(sly.outcome === 200 && sly.gas < 300_000, JSON.stringify(sly));
      deepEqual(await paidByWallet(scheme, 700_000, "never"), { outcome: "gas_limit_exceeded", gas: 0 });
      const twoFaced = await paidByWallet(scheme, 10_000_000, "simulated");
      ok(twoFaced.outcome !== 200 && twoFaced.gas > 0 && twoFaced.gas < 660_000, JSON.stringify(twoFaced));
    });

    it(`takes no mutation of a payment by ${scheme} that changes what was signed, and stores nothing for it`, async () => {
      const payer = await buyer(scheme);
      const messages = [await payer.sign()];
      if (scheme === "batch-settlement") {
        const funded = await buyer(scheme);
        await funded.buy();
        messages.push(await funded.sign());
      }
      await seller.collect();
      const before = [seller.takings(), statSync(join(seller.folder, "seller.sqlite-wal")).mtimeMs];
      for (const payment of messages) {
        const { scheme, network, asset, amount } = payment.accepted;
        const signed = { x402Version: 2, accepted: { scheme, network, asset, amount }, payload: payment.payload };
        for (const { path, mutant } of await mutationsOf(signed, 80)) {
          if (meansTheSame(valueAt(mutant, path), valueAt(signed, path))) continue;
          const accepted = typeof mutant.accepted === "object" && { ...mutant.accepted, extra: payment.accepted.extra };
          const answer = await hold({ ...mutant, accepted } as PaymentPayload);
          equal((answer as Response).status, 402, `${path.join(".")} = ${JSON.stringify(valueAt(mutant, path))}`);
        }
      }
      for (const header of await garbage(20))
        asked(await seller.hold(new Request(URL, { headers: { "payment-signature": header } }), terms));
      deepEqual([seller.takings(), statSync(join(seller.folder, "seller.sqlite-wal")).mtimeMs], before);
      for (const payment of messages) await ((await hold(payment)) as Held).giveBack();
    });
  }

  itWithAnvil("stops paying for contract wallets that use more gas than their price covers", async () => {
    await seller.stop();
    seller = await startSeller({ ...options, freeTransactions: 5 });
    equal((await paidByWallet("exact", 170_000, "never", 2)).outcome, 503);
    equal((await (await buyer("exact")).buy()).status, 200);
    await seller.stop();
    seller = await startSeller(options);
  });

  it("forgets a channel that is used up and idle, and neither takes its voucher again nor loses its total", async () => {
    const [payer, owing] = [await buyer("batch-settlement"), await buyer("batch-settlement")];
    await owing.buy();
    let last = await payer.sign();
    const ids = [last, await owing.sign()].map(({ payload }) => Object(payload.voucher).channelId);
    const deposit = BigInt(Object(last.payload.deposit).amount);
    const spend = async (held: Held) => (await held.take()).headers;
    for (let paid = 0n; paid < deposit; paid += PRICE) {
      last = await payer.sign();
      await payer.through(spend);
    }
    await seller.collect();
    const path = join(seller.folder, "seller.sqlite");
    const stopped = async <T>(use: (books: Books) => T): Promise<T> => {
      await seller.stop();
      const books = new Books(path);
      const result = use(books);
      books.database.close();
      seller = await startSeller(options);
      return result;
    };
    const known = ({ database }: Books) =>
      ids.map((id) => database.prepare("SELECT 1 FROM channel WHERE id = ?").get(id) !== undefined);
    const age = "UPDATE channel SET record = json_set(record, '$.lastRequestTimestamp', 0)";
    deepEqual(await stopped((books) => books.database.exec(age) ?? known(books)), [true, true]);
    deepEqual(await stopped(known), [false, true]);
    asked(await hold(last));
    equal((await payer.buy()).status, 200);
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

describe("a seller's books", () => {
  it("drop sales that are much older than the newest, and keep their totals", () => {
    const books = new Books(":memory:");
    const sale = { subject: "a", scheme: "exact", token: "0x1", payer: "0x2", amount: 3n } as const;
    for (let at = 0; at < 1200; at++) books.addSale({ ...sale, id: `${at}`, at });
    while (books.dropOldSales(99));
    deepEqual([books.sale("1099"), books.sale("1100")?.at], [undefined, 1100]);
    deepEqual(books.total("0x1"), { count: 1200, amount: 3600n });
    books.database.close();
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
