import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { backup, DatabaseSync } from "node:sqlite";
import { payAddressesOf } from "@conun/contracts/internal";
import { payCode } from "@conun/contracts/internal/deploy";
import {
  approve,
  type Client,
  claimAndCommit,
  con,
  createClient,
  deliver,
  getAllotmentOf,
  getAllowance,
  getBalance,
  reveal,
  settle,
  transfer,
} from "@conun/sdk";
import { DAY_MS } from "@conun/sdk/internal";
import { filePassword, writeKeystore } from "@conun/sdk/node";
import { assignmentId, commitment } from "@conun/vm";
import { expect } from "chai";
import { getAddress, toBeHex, zeroPadValue } from "ethers";
import { pino } from "pino";
import { mattersOf, stopMatter } from "../../src/alerts/matters.ts";
import { Account } from "../../src/chain/account.ts";
import { MarketView } from "../../src/chain/market-view.ts";
import { earningsCommand } from "../../src/commands/earnings.ts";
import { finishCommand } from "../../src/commands/finish.ts";
import { fleetCommand } from "../../src/commands/fleet.ts";
import { stakeRevoke } from "../../src/commands/stake.ts";
import { stakePayouts } from "../../src/commands/stake-payouts.ts";
import { statusCommand } from "../../src/commands/status.ts";
import { loadConfig } from "../../src/config/load.ts";
import { payouts as payoutsCheck } from "../../src/doctor/payouts.ts";
import { NodeAccounts } from "../../src/fleet/public/accounts.ts";
import { Crediting } from "../../src/fleet/public/pay/crediting.ts";
import { Payouts } from "../../src/fleet/public/pay/payouts.ts";
import { MAX_ROWS, PAYOUT_GAS } from "../../src/fleet/public/pay/schedule.ts";
import { Metrics } from "../../src/monitor/metrics.ts";
import { createWorker } from "../../src/node.ts";
import { openDatabase } from "../../src/store/database.ts";
import { Notes } from "../../src/store/notes.ts";
import { journal } from "../lib/phones.ts";
import { primesUpTo, Stage } from "../lib/stage.ts";
import { until } from "../lib/wait.ts";

const LISTS = payAddressesOf({}).lists;
const STEPS = 1_234_567n;
const ROOT = toBeHex(7, 32);
const log = pino({ level: "silent" });
const { signal } = new AbortController();

describe("paying public nodes", function () {
  this.timeout(120_000);
  let stage: Stage;
  let owner: Client;
  let client: Client;
  let rival: Client;
  let account: Account;
  let paidJob: Awaited<ReturnType<typeof revealed>> & { earned?: bigint };
  let now = Date.now();
  let nodes = 0;
  const newNode = () => getAddress(toBeHex(0xabc000 + nodes++, 20));
  const balanceOf = (address) => getBalance(client, { address });
  const allow = (amount) => approve(owner, { spender: client.address, amount });
  const allowance = () => getAllowance(client, { owner: owner.address, spender: client.address });
  const setLists = (code = payCode()[LISTS]) => stage.anvil.request("hardhat_setCode", LISTS, code);
  const dueOf = (earned) => earned - earned / 2n;

  before(async () => {
    stage = await Stage.open();
    await stage.anvil.request("evm_setIntervalMining", 0);
    await stage.anvil.request("evm_setAutomine", true);
    await setLists();
    await stage.staff(1, 2, con("1000"), con("1000"));
    await stage.staff(3, 4);
    const connect = (index) =>
      createClient({ rpc: stage.node.url, deployment: stage.deployment, signer: stage.wallet(index), pollingMs: 20 });
    [owner, client, rival] = await Promise.all([1, 2, 4].map(connect));
    account = new Account(client, client.address, [stage.deployment.disputeGame]);
    await account.refresh(signal);
    await transfer(stage.requester, { to: client.address, amount: con("1") });
    await transfer(stage.requester, { to: owner.address, amount: con("100") });
    paidJob = await revealed();
    paidJob.earned = await pay(paidJob);
  });
  beforeEach(() => allow(con("100")));
  after(async () => {
    for (const one of [owner, client, rival]) await one?.close();
    await stage?.close();
  });

  async function revealed(changes = {}, worker = client) {
    const { jobId, spec } = await stage.post({ inputs: primesUpTo(1, 2), ...changes });
    await stage.pass(100);
    const place = { batch: 0n, slot: 0, turn: 0 };
    const opening = { resultRoot: ROOT, totalSteps: STEPS, salt: ROOT };
    const allotmentId = toBeHex(
      await getAllotmentOf(worker, { operator: worker.address, market: changes.resolver }),
      32,
    );
    const id = assignmentId({ ...stage.deployment, jobId, ...place });
    await claimAndCommit(worker, {
      spec,
      claims: [{ ...place, commitment: commitment({ assignmentId: id, allotmentId, ...opening }) }],
    });
    await stage.pass(1);
    await reveal(worker, { jobId, openings: [{ ...place, ...opening, hint: "" }] });
    await stage.pass(100);
    return { id: jobId, spec, batches: new Map(), mine: new Map() };
  }

  /** @returns What the market paid, less the share. */
  async function pay({ spec }, payOut = true) {
    const { events } = await settle(rival, { spec, batches: [0n], payOut });
    return (events.find(({ name }) => name === "AssignmentPaid").earned * 85n) / 100n;
  }

  /** It sees no events and has no commitments, as after a long absence. */
  async function coordinator(database = journal(), changes = {}) {
    const accounts = new NodeAccounts({ database, sharePercent: 15, oldestUnchecked: () => undefined, now: () => now });
    const finalBlock = () => client.provider.getBlockNumber();
    const parts = {
      account,
      accounts,
      client,
      finalBlock,
      log,
      market: new MarketView(client.address),
      notes: new Notes(database),
      signal,
      ...changes,
    };
    const crediting = new Crediting(parts);
    const payouts = new Payouts(parts);
    crediting.noteAllotments();
    await payouts.start();
    return {
      accounts,
      database,
      payouts,
      record(job, node = newNode()) {
        accounts.record(job, 0n, [{ node, tasks: 2, steps: STEPS, pay: 100n }]);
        return node;
      },
      async run(afterMs = DAY_MS) {
        now += afterMs;
        accounts.age();
        await crediting.run(undefined);
        await payouts.run(0n);
      },
    };
  }

  it("pays once, to the wei, with a crash before and after every write and transaction", async () => {
    let crashes = 0;
    for (let hasCrashed = true; hasCrashed; crashes++) {
      let steps = 0;
      const step = () => {
        if (steps++ === crashes) throw new Error("killed");
      };
      const send = async (...given) => {
        step();
        return client.tx.send(...given).finally(step);
      };
      const first = await coordinator(journal(), { client: { ...client, tx: { send, pending: () => [] } } });
      const node = first.record(paidJob);
      const before = await allowance();
      const apply = first.accounts.store.apply.bind(first.accounts.store);
      first.accounts.store.apply = (change) => {
        step();
        apply(change);
      };
      const error = await first.run().catch((thrown) => thrown);
      hasCrashed = error !== undefined;
      if (hasCrashed) expect(error.message).to.include("killed");
      const second = await coordinator(first.database);
      await second.run();
      const paid = dueOf(paidJob.earned);
      expect(second.accounts.statement(node)).to.include({ earned: paidJob.earned, pending: 0n, due: 0n, paid });
      expect([await balanceOf(node), before - (await allowance()), await balanceOf(client.address)]).to.eql([
        paid,
        paid,
        con("1"),
      ]);
    }
    expect(crashes).to.equal(9);
  });

  it("pays once if a replaced coordinator's list arrives just before its successor's", async () => {
    const replaced = await coordinator();
    const send = async (call, options) => {
      if (call.kind === "payout") await replaced.run();
      return client.tx.send(call, options);
    };
    const successor = await coordinator(journal(), { client: { ...client, tx: { send, pending: () => [] } } });
    const node = successor.record(paidJob, replaced.record(paidJob));
    expect((await successor.run().catch((error) => error)).code).to.equal("CONTRACT_REVERTED");
    await successor.run();
    const paid = dueOf(paidJob.earned);
    expect(successor.accounts.statement(node)).to.include({ due: 0n, paid });
    expect(await balanceOf(node)).to.equal(paid);
  });

  it("pays nothing twice from a restored backup, and leaves the node no debt", async () => {
    const first = await coordinator();
    const node = first.record(paidJob);
    const file = join(stage.folder(), "backup.db");
    await backup(first.database, file);
    await first.run();
    first.record(paidJob, node);
    await first.run();
    await first.run(15 * DAY_MS);
    const paid = 2n * paidJob.earned;
    expect(await balanceOf(node)).to.equal(paid);
    using database = new DatabaseSync(file);
    const restored = await coordinator(database);
    await restored.run();
    await restored.run(15 * DAY_MS);
    expect(await balanceOf(node)).to.equal(paid);
    expect(restored.accounts.statement(node)).to.include({ earned: paid, paid });
    restored.record(paidJob, node);
    await restored.run();
    expect(await balanceOf(node)).to.equal(paid + dueOf(paidJob.earned));
  });

  it("credits withheld pay on delivery, and nothing for a lost race", async () => {
    const { accounts, record, run } = await coordinator();
    const kept = await revealed({ extension: zeroPadValue(stage.requester.address, 32) });
    const lost = await revealed({}, rival);
    const waiting = record(kept);
    const loser = record(lost);
    const earned = await pay(kept);
    await pay(lost);
    await run();
    expect(accounts.statement(waiting)).to.include({ pending: 85n, earned: 0n });
    expect(accounts.statement(loser)).to.include({ pending: 0n, earned: 0n });
    await deliver(stage.requester, { spec: kept.spec, receipts: [{ batch: 0n, resultRoot: ROOT, signature: "0x" }] });
    await run();
    expect(accounts.statement(waiting)).to.include({ pending: 0n, earned });
  });

  it("books neither a payment nor a payout before its block is final", async () => {
    const job = await revealed(stage.provable({ batchSize: 2, minStepPrice: 1000n, rampSeconds: 997 }));
    let final = await client.provider.getBlockNumber();
    const { accounts, record, run } = await coordinator(journal(), { finalBlock: async () => final });
    const node = record(job);
    const earned = await pay(job);
    await run(2 * DAY_MS);
    expect(accounts.statement(node).earned).to.equal(0n);
    final = await client.provider.getBlockNumber();
    await run();
    await run();
    expect(accounts.statement(node)).to.include({ earned, paid: 0n });
    final = await client.provider.getBlockNumber();
    await run();
    expect([accounts.statement(node).paid, await balanceOf(node)]).to.eql([dueOf(earned), dueOf(earned)]);
  });

  it("credits a batch of a replaced market, whose allotment is gone", async () => {
    const first = await coordinator();
    const node = first.record(paidJob);
    const deployment = { ...client.deployment, market: newNode(), previous: [stage.deployment] };
    const { accounts, run } = await coordinator(first.database, {
      client: { ...client, deployment },
      account: new Account(client, client.address),
    });
    await run();
    expect(accounts.statement(node).earned).to.equal(paidJob.earned);
  });

  it("waits for an owner without CON, withdraws its credit, and pays a full list within the planned gas", async () => {
    const { accounts, payouts, run } = await coordinator();
    const amount = await balanceOf(owner.address);
    await transfer(owner, { to: stage.requester.address, amount });
    const shares = Array.from({ length: MAX_ROWS }, () => ({ node: newNode(), tasks: 1, steps: 1n, pay: 1n }));
    accounts.record(paidJob, 0n, shares);
    await run();
    expect(payouts.isBlocked).to.equal(true);
    expect(payouts.problem.todo).to.equal(`Send CON to ${owner.address}.`);
    await pay(await revealed(), false);
    await run();
    expect(payouts).to.include({ isBlocked: false, problem: undefined });
    expect(Number(await balanceOf(shares.at(-1).node))).to.be.above(0);
    const { gasUsed } = await client.provider.getBlock("latest");
    expect(Number(gasUsed)).to.be.below(Number(PAYOUT_GAS.list + BigInt(MAX_ROWS) * PAYOUT_GAS.row));
    await transfer(stage.requester, { to: owner.address, amount });
  });

  it("refuses a chain without payout lists", async () => {
    await setLists("0x");
    const error = await coordinator().catch((thrown) => thrown);
    await setLists();
    expect(error.code).to.equal("PAY_CONTRACTS_MISSING");
  });

  it("asks for the allowance, and pays without --public", async () => {
    const folder = stage.folder();
    const deployment = join(folder, "deployment.json");
    const options = { wallet: join(folder, "wallet.json"), walletPasswordFile: join(folder, "password") };
    writeFileSync(deployment, JSON.stringify(stage.deployment));
    writeFileSync(options.walletPasswordFile, "correct horse", { mode: 0o600 });
    const loaded = loadConfig({
      env: { CONUN_CONFIG_DIR: folder, CONUN_DATA_DIR: folder },
      flags: { rpc: [stage.node.url], deployment },
    });
    for (const [index, file] of [options.wallet, loaded.keyFile].entries())
      await writeKeystore(file, stage.wallet(index + 1).privateKey, [filePassword(options.walletPasswordFile)], {
        scryptN: 4096,
      });
    const shownBy = async (command, ...given) => {
      const lines = [];
      const out = { result: (_, text) => lines.push(text), note: (line) => lines.push(line) };
      await command({ loaded, out, yes: true, signal }, ...given);
      return lines.join("\n");
    };
    now = Date.now();
    const before = await coordinator(await openDatabase(loaded.databaseFile));
    const forger = before.record(paidJob);
    before.accounts.exclude(forger, "a wrong answer");
    const node = before.record(paidJob);
    before.database.close();
    await allow(0n);
    const config = { work: { cores: 1 } };
    const worker = await createWorker({
      operator: stage.wallet(2),
      rpc: stage.node.url,
      deployment: stage.deployment,
      dataDir: loaded.stateDir,
      lockDir: loaded.lockDir,
      log,
      config,
    });
    try {
      await worker.start();
      const alert = await until("the alert", () => mattersOf(worker.status(), 0n).find(({ key }) => key === "payouts"));
      expect(alert.text).to.include("conun-worker stake payouts AMOUNT");
      expect((await payoutsCheck(client, client.address, 0n, signal))[0].level).to.equal("fail");
      expect(await new Metrics(loaded.config).text(worker.status())).to.include("conun_public_payout_problem 1");
      const mistyped = await shownBy(stakePayouts, "5", { ...options, operator: node }).catch((error) => error);
      expect(mistyped.message).to.include("is not an operator of");
      await shownBy(stakePayouts, "5", options);
      await shownBy(fleetCommand, { days: 1, admit: forger.toLowerCase() });
      await until(
        "the payout",
        () => (worker.status().public.due === "0" && worker.status().public.excluded === 0) || undefined,
      );
      expect(await balanceOf(node)).to.equal(dueOf(paidJob.earned));
      expect(stopMatter(worker.status(), undefined).text).to.include("still owed");
    } finally {
      await worker.stop();
    }
    expect(await shownBy(fleetCommand, { days: 1 })).to.include(node);
    expect(await shownBy(statusCommand)).to.match(/owed to nodes +0 CON due, 0\.08\d* CON held back/);
    expect(await shownBy(finishCommand)).to.include("Public nodes are still owed");
    expect(await shownBy(earningsCommand, {})).to.match(/public nodes +0\.1\d* CON of that/);
    await shownBy(stakeRevoke, client.address, options);
    expect(await allowance()).to.equal(0n);
  });
});
