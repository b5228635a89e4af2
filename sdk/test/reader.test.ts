import { expect } from "chai";
import { until } from "../../test/lib/until.ts";
import { deepBlock } from "../src/client/events/depth.ts";
import { newestBlock, requireBlock } from "../src/client/head.ts";
import { getAllEvents } from "../src/economy/index.ts";
import { readAgain, timesOf } from "../src/index.ts";
import { Bench } from "./support/bench.ts";
import { FastChain, type Follower, PER_SECOND, readWithLag } from "./support/fast-chain.ts";

describe("the reader of events, on a chain with a block every 0.2 s", function () {
  this.timeout(180_000);
  let bench: Bench;
  let chain: FastChain;

  before(async () => {
    bench = await Bench.start();
  });
  after(() => bench.stop());
  beforeEach(async () => {
    chain = await FastChain.on(bench);
  });
  afterEach(() => chain.stop());

  const named = ({ client }: Follower) => client.rpc?.health().map(({ lacksLogs }) => lacksLogs);
  const fault = ({ services: [first] }: Follower, faults: object) => Object.assign(first ?? {}, { faults });

  it("loses none where one of two nodes lags by 30 s", async () => {
    for (const numbers of await readWithLag(chain, 2, 160)) expect(numbers).to.deep.equal(chain.happened);
  });

  describe("with many logs", () => {
    /** A reader that has read 260 events, and the number of logs that it has been sent since. */
    async function loaded(...faults) {
      const reader = await chain.reader(...faults);
      await chain.mine(260);
      await reader.read();
      const { provider } = reader.client;
      const [getLogs, sent] = [provider.getLogs.bind(provider), { logs: 0 }];
      provider.getLogs = async (filter) => {
        const logs = await getLogs(filter);
        sent.logs += logs.length;
        return logs;
      };
      return { reader, sent };
    }

    it("reads each of them once, and again what a reorganisation replaced", async () => {
      const { reader, sent } = await loaded({});
      for (let i = 0; i < 10; i++) {
        for (const events of [2, 1]) await chain.mine(events);
        await reader.read();
      }
      expect(reader.numbers).to.deep.equal(chain.happened);
      expect(sent.logs).to.equal(30);
      const snapshot = await bench.anvil.request("evm_snapshot");
      await chain.mine(3);
      await reader.read();
      await bench.anvil.request("evm_revert", snapshot);
      chain.happened.length -= 3;
      for (const events of [1, 1]) await chain.mine(events);
      await reader.read();
      expect(reader.numbers).to.deep.equal(chain.happened);
      expect(reader.pages.at(-1)?.reorganised).to.equal(true);
    });

    it("finds the logs that one answer lacked at its end", async () => {
      const { reader } = await loaded({});
      fault(reader, { omitsLogs: "all" });
      await chain.mine(2);
      await reader.read();
      expect(reader.numbers).to.have.length(260);
      fault(reader, {});
      await chain.mine(1);
      await reader.read();
      expect(reader.numbers).to.deep.equal(chain.happened);
    });
  });

  it("calls a block deep after 128 s, however many blocks these are", async () => {
    for (let i = 0; i < 700; i++) await chain.mine();
    const { client } = await chain.reader({});
    const head = await newestBlock(client, 0);
    const deep = await requireBlock(client, Math.max(1, await deepBlock(client, head)));
    expect(head.timestamp - deep.timestamp).to.be.at.least(128);
    expect(head.number - deep.number).to.be.within(127 * PER_SECOND, 1_100);
  });

  for (const omitsLogs of ["all", "half"] as const) {
    it(`names an address that leaves out ${omitsLogs} logs, and asks the next one`, async () => {
      const reader = await chain.reader({}, {});
      await chain.mine(1);
      await reader.read();
      fault(reader, { omitsLogs });
      for (const events of [1, 0, 3]) await chain.mine(events);
      await reader.read();
      expect(reader.numbers).to.deep.equal(chain.happened);
      expect(named(reader)?.[0]).to.match(/logs of block \d+/);
      expect(named(reader)?.[1]).to.equal(undefined);
      expect(reader.services[0]?.asked.get("eth_getBlockReceipts") ?? 0).to.be.at.most(1);
    });

    it(`reads receipts while the only address leaves out ${omitsLogs} logs`, async () => {
      const reader = await chain.reader({});
      await chain.mine(2);
      await reader.read();
      fault(reader, { omitsLogs });
      for (const events of [1, 0, 3, 0, 1]) {
        await chain.mine(events);
        await reader.read();
        expect(reader.numbers).to.deep.equal(chain.happened);
      }
      expect(reader.pages.filter(({ rewoundTo }) => rewoundTo !== undefined)).to.deep.equal([]);
      expect(named(reader)?.[0]).to.match(/logs of block \d+/);
    });
  }

  it("finds a gap that no newest block shows, before its blocks are deep, and believes an address that is well again", async () => {
    const reader = await chain.reader({});
    await chain.mine(1);
    await reader.read();
    fault(reader, { omitsLogs: "all" });
    for (const events of [2, 0]) await chain.mine(events);
    await reader.look();
    await reader.look();
    expect(reader.numbers).to.deep.equal(chain.happened);
    expect(named(reader)?.[0]).to.be.a("string");
    fault(reader, {});
    await until("the address to be believed", async () => {
      await chain.mine(1);
      await reader.read();
      return named(reader)?.[0] === undefined;
    });
    expect(reader.numbers).to.deep.equal(chain.happened);
  });

  it("reads the past from the next address where the first tells no logs from the start", async () => {
    await chain.mine(2);
    await bench.anvil.request("anvil_mine", "0x80", "0x2");
    const reader = await chain.reader({ omitsLogs: "all" }, {});
    await reader.read();
    expect(reader.numbers).to.deep.equal(chain.happened);
    expect(named(reader)?.[0]).to.match(/^told none of the logs/);
  });

  it("has its proof also from a service that gives no logs without an address", async () => {
    const reader = await chain.reader({ logAddresses: 10 }, {});
    await chain.mine(1);
    await reader.read();
    expect(named(reader)).to.deep.equal([undefined, undefined]);
    fault(reader, { logAddresses: 10, omitsLogs: "all" });
    await chain.mine(1);
    await reader.read();
    expect(reader.numbers).to.deep.equal(chain.happened);
    expect(named(reader)?.[0]).to.match(/^told none of the logs/);
  });

  it("takes back what it told for whoever doubts it, and does not call that a reorganisation", async () => {
    const reader = await chain.reader({ noBlooms: true, omitsLogs: "all" });
    await chain.mine(2);
    const { number } = await newestBlock(reader.client, 0);
    await bench.anvil.request("anvil_mine", "0x80", "0x2");
    await reader.read();
    fault(reader, {});
    await reader.read();
    expect(reader.numbers).to.deep.equal([]);
    readAgain(reader.client, number);
    await reader.read();
    expect(reader.numbers).to.deep.equal(chain.happened);
    expect(reader.pages.at(-1)).to.include({ rewoundTo: number - 1, reorganised: false });
  });

  it("has the times of blocks from their logs", async () => {
    for (let i = 0; i < 12; i++) await chain.mine(1);
    const reader = await chain.reader({});
    await reader.read();
    const asked = reader.services[0]?.total;
    const times = await timesOf(reader.client, reader.events);
    expect(reader.services[0]?.total).to.equal(asked);
    expect(times.size).to.equal(12);
    for (const [block, time] of times) expect(time).to.equal((await requireBlock(reader.client, block)).timestamp);
  });

  it("reads all contracts of a deployment at a service that takes ten addresses", async () => {
    await chain.mine(1);
    const { client } = await chain.reader({ logAddresses: 10 });
    const vaults = Object.fromEntries(Array.from({ length: 20 }, (_, i) => [i, `0x${`${i + 1}`.padStart(40, "0")}`]));
    const many = { ...client, deployment: { ...client.deployment, vaults } } as typeof client;
    const names = [];
    for await (const { events } of getAllEvents(many)) names.push(...events.map(({ name }) => name));
    expect(names).to.include("Approval");
  });
});
