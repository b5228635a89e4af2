import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "chai";
import { Wallet } from "ethers";
import {
  type Address,
  approveAndStake,
  type Conun,
  con,
  fromUnits,
  getAccount,
  type Job,
  type Written,
} from "../src/index.ts";
import { paymentTurn } from "../src/node/payment-turn.ts";
import { Bench } from "./support/bench.ts";
import { KEYS } from "./support/keys.ts";

const PROGRAM = readFileSync(new URL("../../examples/primes/primes.wasm", import.meta.url));

const map = (conun: Conun, budget: bigint): Promise<Job> => conun.map(PROGRAM, ["10"], { budget });

describe("payments of several programs with one key", function () {
  this.timeout(120_000);
  let bench: Bench;

  before(async () => {
    bench = await Bench.start();
  });
  after(() => bench.stop());

  /** Transactions that are sent while something is done are mined together. */
  async function inOneBlock<T>(count: number, work: () => Promise<T>): Promise<T> {
    await bench.anvil.request("evm_setAutomine", false);
    try {
      const done = work();
      const address = new Wallet(KEYS[0] as string).address;
      const sent = async (tag: string) => Number(await bench.anvil.request("eth_getTransactionCount", address, tag));
      // Where two took the same number, the node keeps one of them: the other is sent again once that is mined.
      for (let look = 0; look < 100 && (await sent("pending")) - (await sent("latest")) < count; look++)
        await sleep(20);
      await bench.anvil.request("evm_mine");
      await bench.anvil.request("evm_setAutomine", true);
      return await done;
    } finally {
      await bench.anvil.request("evm_setAutomine", true);
    }
  }

  /** A program that signs its next transaction only after others have sent theirs. */
  async function slow(others: () => Promise<unknown>): Promise<Conun> {
    const { provider } = await bench.client(undefined);
    const signer = new Wallet(KEYS[0] as string, provider);
    const sign = signer.signTransaction.bind(signer);
    signer.signTransaction = async (transaction) => {
      signer.signTransaction = sign;
      await others();
      return sign(transaction);
    };
    return bench.conun(0, { signer });
  }

  it("are made again where another one took their permit or their approval, in the same block even", async () => {
    const other = await bench.conun(0);
    const isSent = async () => {
      while (other.client.tx?.pending().length === 0) await sleep(5);
    };
    let first: Promise<Job> | undefined;
    const late = await slow(async () => {
      first = map(other, con("2"));
      await isSent();
    });
    const job = await inOneBlock(2, () => map(late, con("3")));
    expect((await job.state()).funded).to.equal(con("3"));
    expect((await (await first)?.state())?.funded).to.equal(con("2"));

    // An approval is what the next payment spends, whoever makes it.
    const before = await other.prepaid();
    const greedy = await slow(async () => undefined);
    const approving: Promise<Written<"market">> = greedy.deposit(con("4"));
    await Promise.all([approving, other.deposit(con("1")), job.fund(con("1"))]);
    expect((await other.prepaid()) - before).to.equal(con("5"));
    expect((await job.state()).funded).to.equal(con("4"));
  });

  it("stake all that each was to stake", async () => {
    const programs = [await bench.client(0), await bench.client(0)];
    await inOneBlock(2, () => Promise.all(programs.map((one, i) => approveAndStake(one, { amount: con(`${i + 1}`) }))));
    const { stake } = await getAccount(await bench.client(undefined), {
      owner: new Wallet(KEYS[0] as string).address as Address,
    });
    expect(fromUnits(stake)).to.equal(con("3"));
  });

  it("are all made where six begin at the same moment", async () => {
    await bench.anvil.request("evm_setAutomine", false);
    await bench.anvil.request("evm_setIntervalMining", 1);
    try {
      const programs = await Promise.all(Array.from({ length: 6 }, () => bench.conun(0)));
      const budgets = programs.map((_, i) => con(String(i + 1)));
      const jobs = await Promise.all(programs.map((conun, i) => map(conun, budgets[i] as bigint)));
      const funded = await Promise.all(jobs.map(async (job) => (await job.state()).funded));
      expect(funded).to.deep.equal(budgets);
    } finally {
      await bench.anvil.request("evm_setIntervalMining", 0);
      await bench.anvil.request("evm_setAutomine", true);
    }
  });
});

describe("turns to pay on one machine", () => {
  const account = { chainId: 5, address: `0x${"Ab".repeat(20)}` } as const;
  let folder: string;

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-turns-"));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  it("come one after the other, for each account", async () => {
    const [one, two] = [paymentTurn(account, folder), paymentTurn(account, folder)];
    const order: string[] = [];
    const end = await one();
    const next = two().then((endNext) => {
      order.push("two");
      return endNext();
    });
    await (await paymentTurn({ ...account, chainId: 6 }, folder)())();
    await sleep(100);
    order.push("one");
    await end();
    await next;
    expect(order).to.deep.equal(["one", "two"]);
    expect(readdirSync(folder)).to.deep.equal([]);
  });

  it("are not kept by a program that was killed, nor refused where there is no room for them", async () => {
    await (await paymentTurn(account, folder)())();
    const { pid } = spawnSync(process.execPath, ["--version"]);
    writeFileSync(join(folder, `5-${account.address.toLowerCase()}`), String(pid));
    await (await paymentTurn(account, folder)())();
    const file = join(folder, "file");
    writeFileSync(file, "");
    await (await paymentTurn(account, file)())();
  });
});
