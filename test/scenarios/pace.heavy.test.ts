import { con } from "@conun/sdk";
import { expect } from "chai";
import { accuseByHand, stranger } from "../lib/dispute/affair.ts";
import { endOf, expectWhole } from "../lib/dispute/money.ts";
import { aiming } from "../lib/dispute/rival.ts";
import { forProofs, postProvable, STAKE } from "../lib/dispute/stage.ts";
import { Market, whenEvents } from "../lib/market.ts";
import { reverted, transactionsOf } from "../lib/rpc/sent.ts";
import { RpcService } from "../lib/rpc/service.ts";

/** Base Sepolia's: on the development chain workers look at each block. */
const CHAIN = { chainId: 84_532, blockSeconds: 2 };
/** Seconds, as short as clocks may be that are no development chain's. */
const CLOCKS = { answerFloor: 300, gameFloor: 600 };
/** Requests for a whole game with its eight moves, each of which is followed until it is in a block. */
const GAME = 800;

describe("a defender that looks at the chain from time to time", function () {
  this.timeout(900_000);
  let market: Market;

  before(async () => {
    market = await Market.open({ minWindow: 10, lotteryBlocks: 0 }, CLOCKS, CHAIN);
  });
  after(async () => {
    await market?.stop();
    market?.remove();
  });

  it("sees each move in time though a node lags, wins, and asks for little", async () => {
    const service = await RpcService.open(market.node.url, { lag: 3 });
    market.defer(() => service.stop());
    const requester = await market.requester(con("100"), market.storage.url, 500);
    const config = { work: ["cores = 1"], price: ['per_task = "0.000000000001"'] };
    const worker = await market.hire({ ...forProofs("defender"), rpc: service.url, config });
    await worker.start();
    const job = await postProvable({ market, requester });
    const [revealed] = await whenEvents(job, "ResultRevealed", 1, market);
    const seat = { job, batch: 0n, slot: Number(revealed?.slot), turn: Number(revealed?.turn) };
    const before = service.total;
    const attack = await accuseByHand(market, await stranger(market), seat, 0);
    await attack.attack(aiming(6000));
    const { winner } = await endOf(requester.client, attack.id);
    expect([worker.owner, worker.operator]).to.include(winner);
    expect(service.total - before, worker.log).to.be.lessThan(GAME);
    await expectWhole(requester.client, worker.owner, STAKE);
    expect(await reverted(market, await transactionsOf(market, worker.operator)), worker.log).to.deep.equal([]);
    expect(await worker.stop(), worker.log).to.equal(0);
  });
});
