import { deepEqual, equal, ok } from "node:assert/strict";
import { randomInt } from "node:crypto";
import { setMaxListeners } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { useFastCurve } from "@conun/cli-kit/internal/curve";
import { X402_ADDRESSES } from "@conun/contracts";
import { type Address, CON, type Hex } from "@conun/sdk";
import { HubAccount, payAddresses, tokenContract } from "@conun/sdk/pay";
import { sum } from "../../sdk/src/protocol/amounts.ts";
import { openPayChain } from "../../test/lib/pay-chain.ts";
import { until } from "../../test/lib/until.ts";
import { seeded } from "../../worker-node/test/lib/seeded.ts";
import { HUB_URL, HubProcess } from "./crowd/hub.ts";
import { buy, type Customer, insist, openCustomer, openShop, refund, type Shop, type Town } from "./crowd/people.ts";

const [CUSTOMERS, TILLS, EACH] = [50, 5, 200];
/** While people pay; one more comes while they open, and two while they close. */
const KILLS = 8;
const FEE_BPS = 50n;
/** A payment is one to two CON, to the wei: each till takes three times its first cover. */
const [COVER, DEPOSIT, HUB_MEANS] = [1_000n * CON, BigInt(EACH) * CON, 50_000n * CON];
/** What a merchant begins with: enough for any refund. */
const FLOAT = 100n * CON;

const feeOf = (amount: bigint): bigint => (amount * FEE_BPS) / 10_000n;
const times = <T>(count: number, make: () => T): T[] => Array.from({ length: count }, make);

/** Pays, tops its purse up half way, and has a part of one purchase back. */
async function goShopping(town: Town, customer: Customer, shops: Shop[], random: () => number): Promise<void> {
  const { purse, wallet } = customer;
  const { signal } = town;
  const regretted = Math.floor(random() * EACH);
  for (let i = 0; i < EACH; i++) {
    if (i === EACH / 2) await insist(town, () => purse.deposit(wallet, DEPOSIT, { signal }));
    const shop = shops[Math.floor(random() * TILLS)] as Shop;
    const price = CON + BigInt(Math.floor(random() * 1e9)) * 999_999_937n;
    const id = await buy(town, customer, shop, price, random() < 0.8);
    if (i === regretted) await refund(town, customer, shop, id, price / 3n);
  }
}

async function comeAndGo(shop: Shop, random: () => number, isOver: () => boolean): Promise<void> {
  while (!isOver()) {
    await sleep(1_000 + random() * 3_000);
    shop.isOnline = !shop.isOnline;
  }
  shop.isOnline = true;
}

/** The books of a device have each purchase once, and no other. */
function expectBooks(books: readonly { id: Hex; order: { amount: bigint } }[], known: Map<Hex, bigint>): void {
  equal(books.length, known.size);
  deepEqual(new Map(books.map(({ id, order }) => [id, order.amount])), known);
}

describe("a crowd at the tills", function () {
  this.timeout(1_200_000);
  const wanted = process.env.CONUN_SEED ?? "1";
  const seed = wanted === "random" ? randomInt(2 ** 31) : Number(wanted);

  it(`pays ${CUSTOMERS * EACH} times through a hub that is killed, and no wei is missing (seed ${seed})`, async () => {
    await using all = new AsyncDisposableStack();
    // One process plays all devices, and checks each guarantee twice.
    await useFastCurve();
    const folder = all.adopt(mkdtempSync(join(tmpdir(), "conun-crowd-")), (path) => rmSync(path, { recursive: true }));
    const chain = all.adopt(await openPayChain({ mining: { atOnce: false, everySeconds: 1 } }), (one) => one.close());
    const owner = await chain.account({ con: HUB_MEANS, coins: 100n * CON });
    const hub = new HubProcess(chain, owner.wallet, { folder, cover: `${COVER}`, settleSeconds: 5 });
    all.defer(() => hub.kill());
    const { signal } = all.adopt(new AbortController(), (one) => one.abort());
    setMaxListeners(0, signal);
    const town: Town = { chain, hub, signal, met: new Map() };
    const random = seeded(seed);
    const dice = () => seeded(random() * 2 ** 31);
    const [shoppers, weather] = [times(CUSTOMERS, dice), times(2, dice)];
    const kill = async (withinMs: number): Promise<void> => {
      await sleep(random() * withinMs, undefined, { signal });
      await hub.kill();
      await hub.start();
    };

    await hub.start();
    const customers = await Promise.all(times(CUSTOMERS, () => openCustomer(town, 2n * DEPOSIT)));
    const [shops] = await Promise.all([
      Promise.all(times(TILLS, () => openShop(town, FLOAT))),
      ...customers.map(({ purse, wallet }) => insist(town, () => purse.deposit(wallet, DEPOSIT, { signal }))),
      kill(3_000),
    ]);

    const count = (): number => customers.reduce((total, { bought }) => total + bought.size, 0);
    const moments = times(KILLS, () => random() * 0.98 * CUSTOMERS * EACH).toSorted((a, b) => a - b);
    const killAll = async (): Promise<void> => {
      for (const moment of moments) {
        const context = () => `${count()} are paid; ${[...town.met]}\n${hub.log}`;
        await until("more payments", () => signal.aborted || count() >= moment, { seconds: 600, context });
        await kill(100);
      }
    };
    const isOver = () => signal.aborted || count() === CUSTOMERS * EACH;
    await Promise.all([
      ...customers.map((customer, i) => goShopping(town, customer, shops, shoppers[i] as () => number)),
      ...weather.map((one, i) => comeAndGo(shops[i] as Shop, one, isOver)),
      killAll(),
    ]);

    await Promise.all([
      ...[...shops.map(({ till }) => till), ...customers.map(({ purse }) => purse)].map((device) =>
        insist<unknown>(town, () => device.close({ signal })),
      ),
      kill(1_000).then(() => kill(2_000)),
    ]);
    const account = await HubAccount.open(owner.client, { hub: HUB_URL, fetch: hub.fetch });
    const status = await insist(town, () => account.control({ action: "settle" }, { signal }));
    equal(status.payments, CUSTOMERS * EACH);

    const token = tokenContract(owner.client, chain.deployment.token);
    const balanceOf = async (address: Address): Promise<bigint> => (await token.read("balanceOf", [address]))[0];
    for (const { address, purse, bought, refunded } of customers) {
      const history = await purse.history({ limit: Number.MAX_SAFE_INTEGER });
      expectBooks(
        history.filter(({ state }) => state !== "cancelled"),
        bought,
      );
      equal((await purse.status()).overcharged, 0n);
      equal(await balanceOf(address), 2n * DEPOSIT - sum([...bought.values()]) + refunded);
    }
    let fees = 0n;
    for (const { address, till, sold, refunded } of shops) {
      expectBooks(await till.sales({ limit: Number.MAX_SAFE_INTEGER }), sold);
      const fee = sum([...sold.values()].map(feeOf));
      equal(await balanceOf(address), FLOAT + sum([...sold.values()]) - fee - refunded);
      fees += fee;
    }
    equal(await balanceOf(owner.address), HUB_MEANS + fees);
    equal(await balanceOf(X402_ADDRESSES.channels), 0n);
    equal(await balanceOf(payAddresses(owner.client).lines), 0n);
    ok((town.met.get("PAY_HUB_UNREACHABLE") ?? 0) >= KILLS, "the kills have hit people who paid");
  });
});
