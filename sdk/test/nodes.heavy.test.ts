import { expect } from "chai";
import { type ClientName, DIALECTS, FEW } from "../../test/lib/rpc/dialects.ts";
import { RpcService } from "../../test/lib/rpc/service.ts";
import { until } from "../../test/lib/until.ts";
import { topicsOf } from "../src/client/events/decode.ts";
import { eventsNamed } from "../src/client/events/logs.ts";
import { watchEvents } from "../src/client/events/watch.ts";
import {
  type Client,
  type ClientOptions,
  ConunError,
  con,
  isContractError,
  readContract,
  transfer,
} from "../src/index.ts";
import { compiled } from "../src/protocol/abi/contracts.ts";
import type { ContractEvent } from "../src/protocol/events.ts";
import type { Address, Hex } from "../src/protocol/primitives.ts";
import { TxChain } from "../src/transactions/chain.ts";
import type { TxRecord } from "../src/transactions/record.ts";
import { Bench } from "./support/bench.ts";

type Transfer = ContractEvent<"token", "Transfer">;

describe("Ethereum's clients, each behind a balancer with one that lags", function () {
  this.timeout(120_000);
  let bench: Bench;
  let service: RpcService;
  let direct: Client;
  let holder: Client;

  const through = (key: number, options: Partial<ClientOptions> = {}): Promise<Client> =>
    bench.client(key, { rpc: service.url, pool: { timeoutMs: 2_000, backoffMs: 20 }, pollingMs: 50, ...options });
  const blocksEvery = (seconds: number) => bench.anvil.request("evm_setIntervalMining", seconds);

  before(async () => {
    bench = await Bench.start();
    direct = await bench.client(undefined);
    holder = await bench.client(0);
    service = await RpcService.open(bench.anvil.url);
  });
  after(async () => {
    await service.stop();
    await bench.stop();
  });
  beforeEach(() => blocksEvery(1));

  for (const [index, name] of (Object.keys(DIALECTS) as ClientName[]).entries()) {
    const to = `0x${`${index + 1}`.repeat(40)}` as Address;
    const topics = [topicsOf("token", ["Transfer"]), undefined, [`0x${to.slice(2).padStart(64, "0")}` as Hex]];
    const transfers = async (client: Client) => {
      const found: Transfer[] = [];
      for await (const one of eventsNamed(client, "token", ["Transfer"], [undefined, [to]], { fromBlock: 0 }))
        found.push(one);
      return found;
    };

    it(`${name}: events come all, once and in order; what several programs send with one key is all mined`, async () => {
      service.faults = { client: name, lag: 2 };
      const programs = [await through(0), await through(0)] as const;
      const amounts = [1n, 2n, 3n, 4n, 5n, 6n];
      const sent = Promise.all(amounts.map((amount, i) => transfer(programs[i % 2] as Client, { to, amount })));
      let seen: Transfer[] = [];
      for await (const { events, rewoundTo = Infinity } of watchEvents(programs[0], "token", topics, {})) {
        seen = [...seen.filter(({ log }) => log.blockNumber <= rewoundTo), ...(events as readonly Transfer[])];
        if (seen.length >= amounts.length) break;
      }
      await sent;
      expect(seen.map(({ value }) => value)).to.have.members(amounts);
      expect(seen).to.deep.equal(await transfers(direct));
    });

    it(`${name}: more logs, of more blocks, than it gives at once come all`, async () => {
      await blocksEvery(0);
      await bench.anvil.request("evm_setAutomine", true);
      for (let more = 0; more <= FEW; more++) await transfer(holder, { to, amount: 1n });
      service.faults = { client: name };
      expect(await transfers(await through(0)))
        .to.have.length.above(FEW)
        .and.deep.equal(await transfers(direct));
    });

    it(`${name}: who took a transaction's number is found, or known to be forgotten`, async () => {
      const { receipt } = await transfer(holder, { to, amount: 1n });
      await bench.anvil.request("anvil_mine", "0x8");
      const chain = new TxChain((await through(0)).provider);
      service.faults = { client: name };
      const owner = { hash: receipt.hash, block: receipt.blockNumber };
      expect(await chain.ownerOf(receipt.from, receipt.nonce)).to.deep.equal(owner);
      service.faults = { client: name, keepsStates: 4 };
      expect(await chain.ownerOf(receipt.from, receipt.nonce)).to.equal("forgotten");
      const lost = { attempts: [{ hash: `0x${"5a".repeat(32)}` }] } as unknown as TxRecord;
      expect(await chain.knows(lost), "a transaction that it never had").to.equal(false);
    });

    it(`${name}: contracts' errors are known, before a transaction is sent and after it lost a race`, async () => {
      service.faults = { client: name, lag: 2 };
      const [poor, other] = [await through(5), await through(6)] as const;
      const refused = await transfer(poor, { to, amount: con("1") }).catch((error: unknown) => error);
      expect(isContractError(refused, "ERC20InsufficientBalance"), String(refused)).to.equal(true);

      // Takes one call, and reverts each further one.
      const once = `0x${`${index + 1}`.repeat(38)}aa` as Address;
      const data = compiled("market").codec.encodeErrorResult("BatchEnded", [`0x${"07".repeat(32)}`, 3, 2]);
      await bench.anvil.request("anvil_setCode", once, `0x5f54600a5760015f55005b606460155f3960645ffd${data.slice(2)}`);
      await blocksEvery(0);
      const racers = [poor.tx, other.tx].map((tx) => tx?.send({ to: once, data: "0x", kind: "race" }));
      await until("both are sent", () => poor.tx?.pending().length === 1 && other.tx?.pending().length === 1);
      await blocksEvery(1);
      const lost = (await Promise.allSettled(racers)).flatMap((one) => (one.status === "rejected" ? [one.reason] : []));
      expect(
        lost.map((error) => isContractError(error, "BatchEnded")),
        lost.join(),
      ).to.deep.equal([true]);
    });

    it(`${name}: a transaction that is not mined is replaced; a state that is gone is no answer`, async () => {
      service.faults = { client: name, lag: 2 };
      await blocksEvery(0);
      const hurried = await through(0, { tx: { replaceAfterMs: 300 } });
      const sent = transfer(hurried, { to, amount: 1n });
      await until("its fee is raised", () => (hurried.tx?.pending()[0]?.attempts.length ?? 0) > 1);
      await blocksEvery(1);
      expect((await sent).receipt.replaced).to.be.above(0);

      service.faults = { client: name, keepsStates: 2 };
      const { block } = bench.deployment;
      const gone = await readContract(hurried, "token", "totalSupply", [], { block }).catch((error: unknown) => error);
      expect(gone).to.be.instanceOf(ConunError).with.property("code", "CHAIN_UNAVAILABLE");
      // Besu does not say why.
      if (name !== "besu") expect((gone as ConunError).hint).to.include("archive");
    });
  }
});
