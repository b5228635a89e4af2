// Paying in shops: how many payments one process of a hub takes over HTTP, each on its disk before it is answered; how
// long a customer waits; and what the chain is paid for them.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { CON } from "@conun/sdk";
import type { PayStore } from "@conun/sdk/internal/pay";
import { openPayStore } from "@conun/sdk/node";
import { HubAccount, MemoryPayStore, Purse, Till } from "@conun/sdk/pay";
import { HubProcess } from "../pay-node/test/crowd/hub.ts";
import { openPayChain, type PayChain } from "../test/lib/pay-chain.ts";
import { cpuTimes } from "../worker-node/src/idle/linux/cpu-times.ts";
import { median, round } from "./lib/figures.ts";
import type { Bench, Row } from "./lib/report.ts";
import { Load } from "./pay/load.ts";

const [PURSES, TILLS, TAPS, PER_SECOND] = [50, 5, 50, 500];
const [DEPOSIT, COVER] = [200n * CON, 5_000n * CON];

const times = <T>(count: number, make: (i: number) => T): T[] => Array.from({ length: count }, (_, i) => make(i));
const row = (name: string, value: number, unit: string, goal: number | null, note: string): Row => ({
  ...{ name, value: round(value) },
  ...{ unit, goal, note },
});

/** Of all transactions while something is done. */
async function gasOf({ node }: PayChain, act: () => Promise<unknown>): Promise<number> {
  const head = async () => Number(await node.request("eth_blockNumber"));
  const before = await head();
  await act();
  const read = (i: number) => node.request("eth_getBlockByNumber", `0x${(before + 1 + i).toString(16)}`, false);
  const blocks = (await Promise.all(times((await head()) - before, read))) as { gasUsed: string }[];
  return blocks.reduce((sum, { gasUsed }) => sum + Number(gasUsed), 0);
}

/** Milliseconds from the tap on an order that the phone shows until phone and till both say "paid". */
async function tap(purse: Purse, till: Till): Promise<number> {
  const order = await till.order({ amount: CON, text: "Tea" });
  const waiting = till.wait(order);
  await sleep(20);
  const began = performance.now();
  await Promise.all([purse.pay(order.code), waiting]);
  return performance.now() - began;
}

export const run: Bench = async ({ log, signal }) => {
  await using all = new AsyncDisposableStack();
  const folder = all.adopt(mkdtempSync(join(tmpdir(), "conun-pay-")), (path) => rmSync(path, { recursive: true }));
  const chain = all.adopt(await openPayChain(), (one) => one.close());
  const owner = await chain.account({ con: 20n * COVER, coins: 100n * CON });
  const program = new HubProcess(chain, owner.wallet, { folder, cover: `${COVER}` });
  all.defer(() => program.kill());
  const { url: hub, pid } = await program.start();
  const account = await HubAccount.open(owner.client, { hub });
  const cpuMs = async () => (await cpuTimes([pid])).get(pid) ?? Number.NaN;

  const newTill = async (store: PayStore) => {
    const { client } = await chain.account();
    return Till.open({ store, client, merchant: client, hub, signal });
  };
  const newCustomer = async (store: PayStore) => {
    const { client } = await chain.account({ con: 2n * DEPOSIT });
    const purse = await Purse.open({ store, client, hub, signal });
    return { purse, fill: () => purse.deposit(client, DEPOSIT, { signal }) };
  };
  const tills = await Promise.all(times(TILLS, () => newTill(new MemoryPayStore())));
  const customers = await Promise.all(times(PURSES, () => newCustomer(new MemoryPayStore())));
  const deposits = await gasOf(chain, () => Promise.all(customers.map(({ fill }) => fill())));
  const order = (i: number) => (tills[i % TILLS] as Till).order({ amount: CON, text: "Tea", signal });
  const settle = () => account.control({ action: "settle" }, { signal });
  log(`${PURSES} purses and ${TILLS} tills are open`);

  const ten = await gasOf(chain, async () => {
    for (let i = 0; i < 10; i++) await Promise.all(customers.map(async ({ purse }) => purse.pay(await order(i))));
    await settle();
  });

  const bodies: string[] = [];
  for (let i = 0; i < 100; i++) {
    for (const [k, { purse }] of customers.entries()) {
      const payment = await purse.sign(await order(i + k));
      bodies.push(JSON.stringify({ order: payment.order.code, payment: payment.code }));
    }
  }
  log(`${bodies.length} payments are signed`);
  const rows: Row[] = [];
  const hundred = await gasOf(chain, async () => {
    using load = new Load(hub);
    const [flooded, paced] = [bodies.slice(0, bodies.length / 2), bodies.slice(bodies.length / 2)];
    const before = await cpuMs();
    const rate = await load.flood(flooded);
    const cpu = ((await cpuMs()) - before) / flooded.length;
    const waits = (await load.pace(paced, PER_SECOND)).sort((a, b) => a - b);
    const note = `${paced.length} payments at ${PER_SECOND} a second, from when each was due`;
    rows.push(
      row("payments", rate, "a second", 500, `${flooded.length} over HTTP, signed beforehand, to one process`),
      row("the hub's CPU", cpu, "ms a payment", 2, "of all its threads"),
      row("answer, median", median(waits), "ms", null, note),
      row("answer, 99 %", waits[Math.ceil(0.99 * waits.length) - 1] ?? Number.NaN, "ms", 50, note),
    );
    await settle();
  });

  const file = async (name: string) => all.use(await openPayStore(join(folder, name)));
  const [till, { purse, fill }] = [await newTill(await file("till")), await newCustomer(await file("purse"))];
  await fill();
  const taps: number[] = [];
  for (let i = 0; i < TAPS; i++) taps.push(await tap(purse, till));

  const ends = `${TAPS} payments, until both ends have it in their files; the hub is on the same machine`;
  const settled = `claims, settlement and collection for ${PURSES} channels and ${TILLS} tills`;
  rows.push(
    row("tap to paid, median", median(taps), "ms", 500, ends),
    row("tap to paid, slowest", Math.max(...taps), "ms", 500, ends),
    row("gas, ten in a channel", ten / (10 * PURSES), "gas a payment", 6_000, settled),
    row("gas, a hundred in a channel", hundred / (100 * PURSES), "gas a payment", 1_000, settled),
    row("gas, deposit", deposits / PURSES, "gas", null, "a purse's first, of CON, with its permit"),
  );
  return { rows };
};
