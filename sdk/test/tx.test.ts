import { expect } from "chai";
import { JsonRpcProvider, Wallet } from "ethers";
import { startDevelopmentNode } from "../../test/lib/chosen-node.ts";
import type { Hardfork } from "../../test/lib/hardfork.ts";
import type { ChainNode } from "../../test/lib/node.ts";
import { RpcService } from "../../test/lib/rpc/service.ts";
import { until } from "../../test/lib/until.ts";
import { sleep } from "../src/abort.ts";
import {
  ConunError,
  createTransactionManager,
  isContractError,
  MemoryTxStore,
  parseTxRecord,
  serialiseTxRecord,
  type TxStore,
} from "../src/index.ts";
import { compiled } from "../src/protocol/abi/contracts.ts";
import type { Address } from "../src/protocol/primitives.ts";
import { GAS_JITTER, withMargin } from "../src/transactions/chain.ts";
import type { TransactionManager, TxManagerOptions, TxStatusEvent } from "../src/transactions/manager.ts";
import type { TxRecord } from "../src/transactions/record.ts";
import { KEYS } from "./support/keys.ts";

const TO = "0x00000000000000000000000000000000000000aa" as Address;
const CALL = { to: TO, data: "0x", value: 1n, kind: "pay" } as const;
/** Init code that reverts without data. */
const REVERTER = "0x5f5ffd";

/** A store that keeps text, as a durable one does, and can be made to fail like a crash. */
class TextStore implements TxStore {
  readonly texts = new Map<string, string>();
  crashAfterPut = false;
  readonly #inner = new MemoryTxStore();

  async put(record: TxRecord): Promise<void> {
    this.texts.set(record.id, serialiseTxRecord(record));
    await this.#inner.put(parseTxRecord(serialiseTxRecord(record)));
    if (this.crashAfterPut) throw new Error("crash");
  }
  open(from: Address, chainId: number) {
    return this.#inner.open(from, chainId);
  }
  byRef(ref: string) {
    return this.#inner.byRef(ref);
  }
}

for (const hardfork of ["osaka", "amsterdam"] as const) {
  describe(`transaction manager, by the rules of ${hardfork}`, function () {
    this.timeout(60_000);
    managing(hardfork);
  });
}

function managing(hardfork: Hardfork): void {
  let node: ChainNode;
  let provider: JsonRpcProvider;
  const managers: TransactionManager[] = [];
  const events: TxStatusEvent[] = [];
  const isInPool = () =>
    until("the node has a pending transaction", async () => {
      const block = (await node.request("eth_getBlockByNumber", "pending", false)) as { transactions: unknown[] };
      return block.transactions.length > 0;
    });

  const make = async (options: Partial<TxManagerOptions> = {}, key: string = KEYS[0]): Promise<TransactionManager> => {
    const manager = await createTransactionManager({
      provider,
      signer: new Wallet(key, provider),
      chainId: 31337,
      pollMs: 20,
      replaceAfterMs: 300,
      onStatus: (event) => events.push(event),
      ...options,
    });
    await manager.start();
    managers.push(manager);
    return manager;
  };
  const types = () => events.map(({ type }) => type);
  const balance = () => provider.getBalance(TO);
  const mine = () => node.request("evm_mine");
  /** Hardhat's chain, which alone knows `amsterdam`, drops one transaction at a time. */
  const emptyPool = async (): Promise<void> => {
    if (hardfork !== "amsterdam") return void (await node.request("anvil_dropAllTransactions"));
    const waiting = (await node.request("eth_pendingTransactions")) as { hash: string }[];
    for (const { hash } of waiting) await node.request("hardhat_dropTransaction", hash);
  };

  before(async () => {
    node = await startDevelopmentNode({ hardfork, mining: { atOnce: false } });
    provider = new JsonRpcProvider(node.url, 31337, { staticNetwork: true, cacheTimeout: -1, batchMaxCount: 1 });
  });
  after(async () => {
    provider.destroy();
    await node.stop();
  });
  beforeEach(async () => {
    events.length = 0;
    await node.request("hardhat_setBalance", TO, "0x0");
    await mine();
  });
  afterEach(async () => {
    for (const manager of managers.splice(0)) await manager.stop();
    await emptyPool();
  });

  it("sends many at once, each with its own nonce, in order", async () => {
    const manager = await make();
    const sends = Array.from({ length: 10 }, () => manager.send(CALL));
    const mining = (async () => {
      while (manager.pending().length < 10) await sleep(20);
      await mine();
    })();
    const receipts = await Promise.all(sends);
    await mining;
    const nonces = receipts.map(({ nonce }) => nonce);
    expect(nonces).to.deep.equal(nonces.map((_, i) => (nonces[0] ?? 0) + i));
    expect(await balance()).to.equal(10n);
    expect(manager.pending()).to.deep.equal([]);
  });

  it("asks little: one receipt at a look however many wait, seldom why it is missing, and once for a tip", async () => {
    const service = await RpcService.open(node.url);
    const options = { staticNetwork: true, cacheTimeout: -1, batchMaxCount: 1 };
    const counted = new JsonRpcProvider(service.url, 31337, options);
    const asked = (method: string) => service.asked.get(method) ?? 0;
    try {
      const manager = await make({ provider: counted, replaceAfterMs: 60_000 });
      const sent = Promise.all(Array.from({ length: 3 }, () => manager.send(CALL)));
      while (manager.pending().length < 3) await sleep(20);
      expect(["eth_gasPrice", "eth_maxPriorityFeePerGas", "eth_call"].map(asked)).to.deep.equal([1, 1, 1]);
      service.asked.clear();
      while (asked("eth_getTransactionCount") < 5) await sleep(5);
      // For each count three looks at the first, and one at all three.
      expect(asked("eth_getTransactionReceipt") / asked("eth_getTransactionCount")).to.be.within(4, 7.5);
      await mine();
      await sent;
    } finally {
      counted.destroy();
      await service.stop();
    }
  });

  it("replaces a stuck transaction at the same nonce with a higher fee", async () => {
    const manager = await make();
    const sent = manager.send(CALL);
    while (!types().includes("replaced")) await sleep(20);
    const [record] = manager.pending();
    const [first, second] = record?.attempts ?? [];
    if (first === undefined || second === undefined) throw new Error("no second attempt");
    expect(second.maxFeePerGas * 100n >= first.maxFeePerGas * 110n).to.equal(true);
    await mine();
    const receipt = await sent;
    expect(receipt.replaced).to.be.at.least(1);
    expect(await balance()).to.equal(1n);
  });

  it("raises the fee also where the clock was set back, before or after a restart", async () => {
    const store = new MemoryTxStore();
    const hour = 3_600_000;
    const first = await make({ store, replaceAfterMs: 60_000, now: () => Date.now() + hour });
    const sent = first.send(CALL).catch(() => undefined);
    while (first.pending().length === 0) await sleep(20);
    await first.stop();
    await sent;
    const real = Date.now;
    const second = await make({ store });
    try {
      while (!types().includes("replaced")) await sleep(20);
      events.length = 0;
      Date.now = () => real() - hour;
      while (!types().includes("replaced")) await sleep(20);
    } finally {
      Date.now = real;
    }
    await mine();
    await second.idle();
    expect(await balance()).to.equal(1n);
  });

  it("stops at the fee cap and says so, and still delivers later", async () => {
    const manager = await make({ maxAttempts: 2, replaceAfterMs: 100 });
    const error = await manager.send({ ...CALL, kind: "capped" }, { ref: "capped" }).catch((e: unknown) => e);
    expect(error).to.be.instanceOf(ConunError).with.property("code", "TX_STUCK");
    await mine();
    await manager.idle();
    expect((await manager.record("capped"))?.status).to.equal("confirmed");
    expect((await manager.send(CALL, { ref: "capped" })).hash).to.equal(
      (await manager.record("capped"))?.receipt?.hash,
    );
    expect(await balance()).to.equal(1n);
  });

  it("goes beyond its usual cap for a transaction that holds up one with a higher cap", async () => {
    const cap = 2n * ((await provider.getFeeData()).maxFeePerGas ?? 0n);
    const manager = await make({ maxFeePerGas: cap, replaceAfterMs: 20, maxAttempts: 1000 });
    const stuck = await manager.send(CALL).catch((error: unknown) => error);
    expect(stuck).to.be.instanceOf(ConunError).with.property("code", "TX_STUCK");
    const offered = () => manager.pending()[0]?.attempts.at(-1)?.maxFeePerGas ?? 0n;
    expect(offered() <= cap).to.equal(true);
    void manager.send(CALL, { maxFeePerGas: 2n * cap }).catch(() => undefined);
    while (offered() <= cap) await sleep(20);
    const mining = setInterval(() => void mine(), 50);
    await manager.idle().finally(() => clearInterval(mining));
    expect(await balance()).to.equal(2n);
  });

  it("raises no fee, and gives nothing up, while the chain stands still", async () => {
    const manager = await make({ maxAttempts: 2, replaceAfterMs: 1_000, stillAfterMs: 0 });
    const sent = manager.send(CALL);
    await isInPool();
    await sleep(3_000);
    await mine();
    await sent;
    expect(types()).not.to.include("replaced");
  });

  it("refuses to pay more than the cap for a unit of gas", async () => {
    const manager = await make();
    const error = await manager.send(CALL, { maxFeePerGas: 1n }).catch((e: unknown) => e);
    expect(error).to.be.instanceOf(ConunError).with.property("code", "FEE_CAP_EXCEEDED");
    expect(manager.pending()).to.deep.equal([]);
  });

  it("finds out that a revert would happen before it sends anything", async () => {
    const manager = await make();
    await node.request("hardhat_setCode", TO, REVERTER);
    const before = await provider.getTransactionCount(manager.address, "pending");
    const error = await manager.send(CALL).catch((e: unknown) => e);
    await node.request("hardhat_setCode", TO, "0x");
    expect(error).to.be.instanceOf(ConunError).with.property("code", "CONTRACT_REVERTED");
    expect(await provider.getTransactionCount(manager.address, "pending")).to.equal(before);
  });

  it("reports a transaction that was mined and reverted", async () => {
    const manager = await make();
    const sent = manager.send(CALL, { ref: "reverts", gasLimit: 100_000n, simulate: false }).catch((e: unknown) => e);
    while (manager.pending().length === 0) await sleep(20);
    await node.request("hardhat_setCode", TO, REVERTER);
    await mine();
    expect(await sent)
      .to.be.instanceOf(ConunError)
      .with.property("code", "CONTRACT_REVERTED");
    expect((await manager.record("reverts"))?.status).to.equal("reverted");
    await node.request("hardhat_setCode", TO, "0x");
  });

  it("sends a transaction again whose inner call has run out of gas because the chain changed after the estimate", async () => {
    const [outer, inner] = ["ac", "ad"].map((last) => `0x${last.padStart(40, "0")}` as Address);
    // Calls the inner contract with all its gas, and reverts without data if that fails.
    await node.request("hardhat_setCode", outer, "0x5f5f5f5f5f60ad5af1600f575f5ffd5b00");
    const sender = await make();
    const call = { ...CALL, to: outer, value: 0n };
    const sendBeforeChange = async (options) => {
      await node.request("hardhat_setCode", inner, "0x00");
      const sent = sender.send(call, options).catch((error: unknown) => error);
      await isInPool();
      // Now it counts down from 2^16, for 1.7 million gas.
      await node.request("hardhat_setCode", inner, "0x620100005b600190038060045700");
      await mine();
      return { sent };
    };

    const { sent } = await sendBeforeChange({});
    await isInPool();
    await mine();
    expect(Number((await sent).gasUsed)).to.be.above(1_000_000);
    const withReference = await sendBeforeChange({ ref: "only once" });
    expect(await withReference.sent).to.include({ code: "CONTRACT_REVERTED" });
    expect(sender.pending()).to.deep.equal([]);
  });

  it("says by which error one reverted that lost a race in its own block, and which one ran out of gas", async () => {
    const to = "0x00000000000000000000000000000000000000ab" as Address;
    // Takes one call, and reverts each further one.
    const data = compiled("market").codec.encodeErrorResult("BatchEnded", [`0x${"07".repeat(32)}`, 3, 2]);
    await node.request("hardhat_setCode", to, `0x5f54600a5760015f55005b606460155f3960645ffd${data.slice(2)}`);
    const call = { ...CALL, to, value: 0n };
    const racers = [await make({}, KEYS[0]), await make({}, KEYS[1])] as const;
    const starved = racers[0].send(call, { gasLimit: 30_000n, simulate: false }).catch((e: unknown) => e);
    while (racers[0].pending().length === 0) await sleep(20);
    await mine();
    expect(await starved)
      .to.be.instanceOf(ConunError)
      .with.property("message")
      .that.matches(/pay ran out of gas: its limit was 3\d{4}/);

    const sent = racers.map((racer) => racer.send(call));
    while (racers.some((racer) => racer.pending().length === 0)) await sleep(20);
    await mine();
    const lost = (await Promise.allSettled(sent)).filter(({ status }) => status === "rejected");
    expect(lost).to.have.lengthOf(1);
    expect(isContractError((lost[0] as PromiseRejectedResult).reason, "BatchEnded")).to.equal(true);
  });

  it("finds a new nonce when another program with the same key took it", async () => {
    const manager = await make();
    const sent = manager.send(CALL);
    while (manager.pending().length === 0) await sleep(20);
    const [ours] = manager.pending();
    await emptyPool();
    const wallet = new Wallet(KEYS[0], provider);
    const foreign = await wallet.sendTransaction({ to: wallet.address, nonce: ours?.nonce ?? 0, gasLimit: 21_000n });
    await mine();
    expect((await foreign.wait())?.status).to.equal(1);
    const mining = setInterval(() => void mine(), 100);
    const receipt = await sent.finally(() => clearInterval(mining));
    expect(receipt.nonce).to.equal((ours?.nonce ?? 0) + 1);
    expect(types()).to.include("resynced");
    expect(await balance()).to.equal(1n);
  });

  it("goes past a foreign transaction that is still pending", async () => {
    const manager = await make();
    const wallet = new Wallet(KEYS[0], provider);
    const nonce = await provider.getTransactionCount(wallet.address);
    const fees = { maxFeePerGas: 90n * 10n ** 9n, maxPriorityFeePerGas: 50n * 10n ** 9n };
    await wallet.sendTransaction({ to: wallet.address, nonce, gasLimit: 21_000n, ...fees });
    const sent = manager.send(CALL);
    while (manager.pending().length === 0) await sleep(20);
    await mine();
    expect((await sent).nonce).to.equal(nonce + 1);
  });

  it("shares a key with other programs: all is mined, and nothing of theirs is replaced", async () => {
    // As many processes: each with its own connection, and none that knows of the others.
    const providers = Array.from({ length: 6 }, () => new JsonRpcProvider(node.url, 31337, { staticNetwork: true }));
    const programs = await Promise.all(providers.map((own) => make({ provider: own, replaceAfterMs: 60_000 })));
    const mining = setInterval(() => void mine(), 500);
    const sent = programs.flatMap((program) => Array.from({ length: 5 }, () => program.send(CALL)));
    const receipts = await Promise.all(sent).finally(() => clearInterval(mining));
    for (const own of providers) own.destroy();
    expect(new Set(receipts.map(({ hash }) => hash)).size).to.equal(30);
    expect(await balance()).to.equal(30n);
  });

  it("never replaces what another program has pending, though it pays more", async () => {
    const wallet = new Wallet(KEYS[0], provider);
    const price = { maxFeePerGas: 2n * 10n ** 9n, maxPriorityFeePerGas: 1n };
    const theirs = await wallet.sendTransaction({ to: TO, value: 1n, gasLimit: 21_000n, ...price });
    const manager = await make();
    const sent = manager.send(CALL);
    while (manager.pending().length === 0) await sleep(20);
    await mine();
    await sent;
    expect((await provider.getTransactionReceipt(theirs.hash))?.status).to.equal(1);
    expect(await balance()).to.equal(2n);
  });

  it("goes on where the transaction of another program, for which it waits, is gone", async () => {
    const wallet = new Wallet(KEYS[0], provider);
    const theirs = await wallet.sendTransaction({ to: TO, value: 1n, gasLimit: 21_000n });
    const manager = await make({ maxAttempts: 2 });
    const sent = manager.send(CALL);
    const stuck = await sent.catch((error: unknown) => error);
    expect(stuck).to.be.instanceOf(ConunError).with.property("code", "TX_STUCK");
    expect((stuck as Error).message).to.include(`waits for number ${theirs.nonce} of ${wallet.address}`);
    expect(manager.pending()[0]?.attempts, "its fee was not raised for nothing").to.have.lengthOf(1);

    await node.request("hardhat_dropTransaction", theirs.hash);
    const mining = setInterval(() => void mine(), 50);
    await manager.idle().finally(() => clearInterval(mining));
    expect(await balance()).to.equal(1n);
  });

  it("survives a crash between storing and broadcasting: sent once, found by its reference", async () => {
    const store = new TextStore();
    const first = await make({ store });
    store.crashAfterPut = true;
    await first.send(CALL, { ref: "once" }).catch(() => undefined);
    await first.stop();
    store.crashAfterPut = false;
    expect(store.texts.size).to.equal(1);
    const second = await make({ store });
    const sent = second.send(CALL, { ref: "once" });
    const mining = setInterval(() => void mine(), 50);
    await sent.finally(() => clearInterval(mining));
    expect(await balance()).to.equal(1n);
    const third = await make({ store });
    expect((await third.send(CALL, { ref: "once" })).hash).to.equal((await sent).hash);
    expect(await balance()).to.equal(1n);
  });

  it("takes up at start what was broadcast before", async () => {
    const store = new TextStore();
    const first = await make({ store });
    const waiting = first.send(CALL, { ref: "resume" }).catch((e: unknown) => e);
    while (first.pending().length === 0) await sleep(20);
    await first.stop();
    expect(await waiting)
      .to.be.instanceOf(ConunError)
      .with.property("code", "TX_STOPPED");
    await mine();
    const second = await make({ store });
    await second.idle();
    expect((await second.record("resume"))?.status).to.equal("confirmed");
    expect(await balance()).to.equal(1n);
  });

  it("waits for confirmations and notices a reorganisation", async () => {
    const manager = await make({ confirmations: 3 });
    const sent = manager.send(CALL);
    while (manager.pending().length === 0) await sleep(20);
    const raw = manager.pending()[0]?.attempts[0]?.raw;
    const snapshot = await node.request("evm_snapshot");
    await mine();
    await sleep(100);
    expect(manager.pending()).to.have.length(1);
    await node.request("evm_revert", snapshot);
    await emptyPool();
    await node.request("evm_setNextBlockTimestamp", Math.floor(Date.now() / 1000) + 1_000);
    const mining = setInterval(() => void mine(), 60);
    const receipt = await sent.finally(() => clearInterval(mining));
    expect(types()).to.include("reorged");
    expect(raw).to.be.a("string");
    expect(await balance()).to.equal(1n);
    expect((await provider.getBlockNumber()) - receipt.blockNumber).to.be.at.least(2);
  });

  it("sends again what a node took and does not know any more", async () => {
    let forgotten = 0;
    const manager = await make({ replaceAfterMs: 3_000, onForgotten: () => void forgotten++ });
    const sent = manager.send(CALL);
    while (manager.pending().length === 0) await sleep(20);
    await emptyPool();
    while (forgotten === 0) await sleep(20);
    await isInPool();
    await mine();
    await sent;
    expect(await balance()).to.equal(1n);
  });

  it("sends again what a reorganisation undid below a transaction that is on its way", async () => {
    const manager = await make();
    const snapshot = await node.request("evm_snapshot");
    const first = manager.send(CALL);
    while (manager.pending().length === 0) await sleep(20);
    await mine();
    await first;
    const second = manager.send({ ...CALL, value: 2n });
    while (manager.pending().length === 0) await sleep(20);
    await node.request("evm_revert", snapshot);
    await emptyPool();
    const mining = setInterval(() => void mine(), 60);
    await second.finally(() => clearInterval(mining));
    expect(await balance()).to.equal(3n);
  });

  it("sends again after a restart what was undone below a transaction that is on its way", async () => {
    const store = new MemoryTxStore();
    const first = await make({ store });
    const snapshot = await node.request("evm_snapshot");
    const paid = first.send(CALL);
    while (first.pending().length === 0) await sleep(20);
    await mine();
    await paid;
    const waiting = first.send({ ...CALL, value: 2n }).catch(() => undefined);
    while (first.pending().length === 0) await sleep(20);
    await first.stop();
    await waiting;
    await node.request("evm_revert", snapshot);
    await emptyPool();
    const second = await make({ store });
    const mining = setInterval(() => void mine(), 60);
    await second.idle().finally(() => clearInterval(mining));
    expect(await balance()).to.equal(3n);
  });

  it("stops waiting when the caller aborts, and keeps watching what was sent", async () => {
    const manager = await make();
    const abort = new AbortController();
    const sent = manager.send(CALL, { signal: abort.signal }).catch((e: unknown) => e);
    while (manager.pending().length === 0) await sleep(20);
    abort.abort();
    expect(await sent).to.have.property("name", "AbortError");
    await mine();
    await manager.idle();
    expect(await balance()).to.equal(1n);
  });

  it("pays twice when two processes pay the same, though the second is told an old nonce", async () => {
    const mineAtOneGwei = async () => {
      await node.request("hardhat_setNextBlockBaseFeePerGas", "0x3b9aca00");
      await mine();
    };
    await mineAtOneGwei();
    const first = (await make()).send(CALL);
    while (events.length === 0) await sleep(20);
    await mineAtOneGwei();
    await first;
    const lagging = new JsonRpcProvider(node.url, 31337, { staticNetwork: true, cacheTimeout: -1, batchMaxCount: 1 });
    const count = lagging.getTransactionCount.bind(lagging);
    lagging.getTransactionCount = async (...asked) => {
      lagging.getTransactionCount = count;
      return (await count(...asked)) - 1;
    };
    const second = (await make({ provider: lagging })).send(CALL);
    while (!types().includes("resynced")) await sleep(20);
    await isInPool();
    await mine();
    await second;
    lagging.destroy();
    expect(await balance()).to.equal(2n);
  });

  it("says when the account cannot pay for gas", async () => {
    const poor = Wallet.createRandom();
    const manager = await make({}, poor.privateKey);
    const error = await manager.send({ ...CALL, value: 0n }, { gasLimit: 21_000n }).catch((e: unknown) => e);
    expect(error).to.be.instanceOf(ConunError).with.property("code", "GAS_TOO_LOW");
  });
}

describe("the margin of gas", () => {
  it("is a quarter and three words of storage, but makes nothing too large for Ethereum that would fit", () => {
    const most = 2n ** 24n;
    expect(withMargin(400_000n, 22_100n)).to.equal(566_300n);
    expect(withMargin(400_000n, 110_020n)).to.equal(830_060n);
    expect(withMargin(15_000_000n, 22_100n) + BigInt(GAS_JITTER)).to.equal(most);
    expect(withMargin(20_000_000n, 22_100n), "for a chain that allows more").to.equal(25_066_300n);
  });
});
