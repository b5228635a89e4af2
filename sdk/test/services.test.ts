import { readFileSync } from "node:fs";
import { expect } from "chai";
import { concat, JsonRpcProvider, Wallet } from "ethers";
import { RpcService, type ServiceFaults } from "../../test/lib/rpc/service.ts";
import { EthereumWallet } from "../../test/lib/rpc/wallet.ts";
import { sleep } from "../src/abort.ts";
import {
  approve,
  type Client,
  ConunError,
  con,
  describeError,
  getAllowance,
  getBalance,
  getDisputeEvents,
  type JobId,
  transfer,
  watchMarketEvents,
} from "../src/index.ts";
import { compiled } from "../src/protocol/abi/contracts.ts";
import type { Address } from "../src/protocol/primitives.ts";
import { Bench } from "./support/bench.ts";
import { KEYS } from "./support/keys.ts";

const PROGRAM = readFileSync(new URL("../../examples/primes/primes.wasm", import.meta.url));
const TO = "0x00000000000000000000000000000000000000bb" as Address;
/** Milliseconds, short for tests. */
const POOL = { timeoutMs: 2_000, backoffMs: 20 };

describe("services that answer as real ones do", function () {
  this.timeout(120_000);
  let bench: Bench;
  let service: RpcService;
  let direct: Client;

  const through = (faults: ServiceFaults, key = 0): Promise<Client> => {
    service.faults = faults;
    return bench.client(key, { rpc: service.url, pool: POOL, pollingMs: 50 });
  };
  const codeOf = async (work: Promise<unknown>): Promise<string> => {
    const error = await work.then(
      () => undefined,
      (thrown: unknown) => thrown,
    );
    return error instanceof ConunError ? error.code : String(error);
  };

  before(async () => {
    bench = await Bench.start("--block-time", "1", "--mixed-mining");
    direct = await bench.client(undefined);
  });
  after(() => bench.stop());
  beforeEach(async () => {
    service = await RpcService.open(bench.anvil.url);
  });
  afterEach(() => service.stop());

  it("null where a value has to be is no answer: the next address is asked, and a wallet's node is named", async () => {
    const questions: Readonly<Record<string, (client: Client) => Promise<unknown>>> = {
      eth_blockNumber: ({ provider }) => provider.getBlockNumber(),
      eth_estimateGas: ({ provider }) => provider.estimateGas({ to: TO }),
      eth_getLogs: ({ provider }) => provider.getLogs({ address: TO }),
      eth_getBalance: ({ provider }) => provider.getBalance(TO),
    };
    const said = (work: Promise<unknown>) => work.then(String, (error) => describeError(error).code);
    for (const [method, ask] of Object.entries(questions)) {
      const alone = await through({});
      const beside = await bench.client(undefined, { rpc: [service.url, bench.anvil.url], pool: POOL });
      service.faults = { hides: [method] };
      expect(await said(ask(alone)), method).to.equal("CHAIN_UNAVAILABLE");
      await ask(beside);
    }
    const provider = new JsonRpcProvider(service.url);
    expect(await said(provider.getBalance(TO)).finally(() => provider.destroy())).to.equal("CHAIN_UNAVAILABLE");
  });

  it("a transfer whose receipt comes late, or whose broadcast times out, is sent once", async () => {
    for (const faults of [{ receiptsAfterMs: 6_000 }, { timeoutEvery: 1 }, { lag: 3, timeoutEvery: 2 }]) {
      const before = await getBalance(direct, { address: TO });
      const client = await through(faults);
      await transfer(client, { to: TO, amount: 7n });
      await sleep(2_500);
      expect((await getBalance(direct, { address: TO })) - before, JSON.stringify(faults)).to.equal(7n);
    }
  });

  it("a mined transaction whose receipt nobody gives is known by its block, and given up where that says nothing", async () => {
    const hides = ["eth_getTransactionReceipt", "eth_getTransactionByHash"];
    const before = await getBalance(direct, { address: TO });
    const client = await through({ hides, timeoutEvery: 1 });
    const { receipt, events } = await transfer(client, { to: TO, amount: 7n });
    expect(receipt.gasUsed > 21_000n).to.equal(true);
    expect(events.map(({ name }) => name)).to.include("Transfer");

    service.faults = { hides: [...hides, "eth_getBlockReceipts"] };
    const tx = { now: () => performance.now() * 100 };
    const hurried = await bench.client(0, { rpc: service.url, pool: POOL, pollingMs: 50, tx });
    expect(await codeOf(transfer(hurried, { to: TO, amount: 7n }))).to.equal("TX_DROPPED");
    expect((await getBalance(direct, { address: TO })) - before).to.equal(14n);
  });

  it("the fee for a transaction's bytes on the chain below a rollup is part of its cost", async () => {
    const { receipt } = await transfer(await through({ receiptFields: { l1Fee: 12_345 } }), { to: TO, amount: 1n });
    expect(receipt.cost).to.equal(receipt.gasUsed * receipt.gasPrice + 12_345n);
  });

  it("so is the fee of a rollup's operator, by the rule of before Jovian and by the one since", async () => {
    const fees = { l1Fee: 10, operatorFeeScalar: 2_000_000, operatorFeeConstant: 7 };
    for (const [receiptFields, perGas] of [
      [fees, 2n],
      [{ ...fees, daFootprintGasScalar: 400 }, 200_000_000n],
    ] as const) {
      const { receipt } = await transfer(await through({ receiptFields }), { to: TO, amount: 1n });
      expect(receipt.cost).to.equal(receipt.gasUsed * (receipt.gasPrice + perGas) + 17n);
    }
  });

  it("events that a lagging node leaves out are told later, each once, after a restart too", async () => {
    for (const beyond of ["empty", "error"] as const) {
      const poster = await bench.conun(0);
      const client = await through({ lag: 3, beyond });
      const posted: JobId[] = [];
      let told: { block: number; jobId: JobId }[] = [];
      let cursor = await startOf(direct);
      const posting = (async () => {
        for (let i = 0; i < 6; i++) {
          posted.push((await poster.map(PROGRAM, [`${i}`], { budget: con("1") })).id);
          await sleep(700);
        }
      })();
      for (const share of [0.5, 1]) {
        const abort = AbortSignal.timeout(60_000);
        for await (const page of watchMarketEvents(client, { cursor, names: ["JobPosted"], signal: abort })) {
          const { rewoundTo } = page;
          if (rewoundTo !== undefined) told = told.filter(({ block }) => block <= rewoundTo);
          for (const event of page.events) {
            if (event.name === "JobPosted") told.push({ block: event.log.blockNumber, jobId: event.jobId });
          }
          cursor = JSON.parse(JSON.stringify(page.cursor));
          if (told.length >= 6 * share) break;
        }
      }
      await posting;
      expect(told.map(({ jobId }) => jobId)).to.deep.equal(posted);
    }
  });

  it("a log comes though a filter could name more topics than it has", async () => {
    // A contract that logs what it is called with: two topics, and data.
    const resolver = "0x00000000000000000000000000000000000000d1" as Address;
    await bench.anvil.request("anvil_setCode", resolver, "0x604036038060405f375f35602035915fa200");
    const { codec } = compiled("disputeGame");
    const id = `0x${"07".repeat(32)}` as const;
    const { data, topics } = codec.encodeEventLog("SegmentDivided", [id, 3, [id]]);
    const signer = new Wallet(KEYS[0] as string, direct.provider);
    const sent = await signer.sendTransaction({ to: resolver, data: concat([...topics, data]) });
    const fromBlock = (await sent.wait())?.blockNumber as number;

    const client = await through({});
    const filters = [{}, { id }, { names: ["SegmentDivided"] }, { names: ["SegmentDivided"], id }] as const;
    for (const filter of filters) {
      const span = { ...filter, resolver, fromBlock };
      const told: string[] = [];
      for await (const { events } of getDisputeEvents(client, span)) told.push(...events.map(({ name }) => name));
      expect(told, JSON.stringify(filter)).to.deep.equal(["SegmentDivided"]);
    }
  });

  it("a job with a key is posted once, though the node lags, and not at all where old logs are gone", async () => {
    const options = { rpc: bench.anvil.url, pool: POOL, pollingMs: 50 };
    const good = await bench.conun(0, options);
    const first = await good.map(PROGRAM, ["1"], { budget: con("1"), key: "once" });
    service.faults = { lag: 5 };
    const lagging = await bench.conun(0, { ...options, rpc: service.url });
    expect((await lagging.map(PROGRAM, ["1"], { budget: con("1"), key: "once" })).id).to.equal(first.id);

    await bench.anvil.request("anvil_mine", "0x100");
    service.faults = { keepsLogs: 100 };
    const pruned = await bench.conun(0, { ...options, rpc: service.url });
    const again = pruned.map(PROGRAM, ["1"], { budget: con("1"), key: "once" });
    expect(await codeOf(again)).to.equal("CHAIN_UNAVAILABLE");
  });

  it("whoever waits for a job waits on while the chain is away for a moment, and hears of it where that lasts", async () => {
    service.faults = {};
    const conun = await bench.conun(0, { rpc: service.url, pool: POOL, pollingMs: 50 });
    const job = await conun.map(PROGRAM, ["1"], { budget: con("1") });
    const following = job.progress({ timeouts: { chain: 60 } });
    expect((await following.next()).value?.waiting).to.equal(1);
    const next = following.next();
    service.faults = { errorEvery: 1 };
    await sleep(2_000);
    service.faults = {};
    await job.cancel();
    expect((await next).value?.closed).to.equal(true);
    await following.return();

    const impatient = (await conun.map(PROGRAM, ["2"], { budget: con("1") })).progress({ timeouts: { chain: 0 } });
    await impatient.next();
    service.faults = { errorEvery: 1 };
    expect(await codeOf(impatient.next())).to.equal("CHAIN_UNAVAILABLE");
  });

  it("errors of providers are waited out, and named where they last", async () => {
    const client = await through({ errorEvery: 3, perSecond: 15 });
    for (let i = 0; i < 20; i++) await getBalance(client, { address: TO });
    service.faults = { errorEvery: 1 };
    const error = await getBalance(client, { address: TO }).catch((thrown: unknown) => thrown);
    expect(error).to.be.instanceOf(ConunError).with.property("code", "CHAIN_UNAVAILABLE");
    expect((error as Error).message).to.match(/limit|backend|timeout|capacity|exceeded|not found|available/);

    const provider = new JsonRpcProvider(service.url, 31_337, { staticNetwork: true, batchMaxCount: 1 });
    const own = { ...client, provider };
    const said = (await getBalance(own, { address: TO }).catch((thrown: unknown) => thrown)) as ConunError;
    provider.destroy();
    expect(said.code, "through a provider of the user's own").to.equal("CHAIN_UNAVAILABLE");
    expect(said.message).to.not.match(/revert/);
  });

  it("a wallet that is on another chain is asked to switch, and signs nothing if it does not", async () => {
    const wallet = new EthereumWallet(bench.anvil.url, new Wallet(KEYS[0] as string).address);
    const client = await bench.client(0, { signer: wallet });
    await approve(client, { spender: TO, amount: 5n });
    wallet.chainId = 1;
    await approve(client, { spender: TO, amount: 6n });
    expect(wallet.switches).to.equal(1);
    expect(await getAllowance(direct, { owner: client.address as Address, spender: TO })).to.equal(6n);

    wallet.chainId = 1;
    wallet.declines = true;
    expect(await codeOf(approve(client, { spender: TO, amount: 7n }))).to.equal("WALLET_ELSEWHERE");
    expect(wallet.sent, "transactions that it was asked for").to.equal(2);
  });

  it("an account that is a contract approves first, and posts then", async () => {
    const account = Wallet.createRandom().address as Address;
    await bench.anvil.request("anvil_setBalance", account, "0x56bc75e2d63100000");
    await bench.anvil.request("anvil_setCode", account, "0x00");
    await bench.anvil.request("anvil_impersonateAccount", account);
    await transfer(await bench.client(0), { to: account, amount: con("2") });
    const conun = await bench.conun(0, { signer: new EthereumWallet(bench.anvil.url, account) });
    const job = await conun.map(PROGRAM, ["1"], { budget: con("1") });
    expect((await job.state()).payers.get(account)).to.equal(con("1"));
  });
});

async function startOf({ provider }: Client) {
  const block = await provider.getBlock("latest");
  if (block?.hash == null) throw new Error("no block");
  return { block: block.number, hash: block.hash as `0x${string}` };
}
