import {
  type Address,
  type Answer,
  answerDemand,
  answerOutput,
  challengeAfter,
  closeDemand,
  con,
  demandAfter,
  demandChunk,
  demandId,
  getAssignment,
  getDemandStatus,
  getDisputeEvents,
  type Hex,
  searchWithheld,
  shownPath,
  timeoutDemand,
} from "@conun/sdk";
import type { Demand, DisputeEvent, Game, SearchStep, ShownPath } from "@conun/sdk/internal";
import { resultTree } from "@conun/vm";
import { expect } from "chai";
import { randomBytes } from "ethers";
import { echo } from "../../vm/test/lib/programs.ts";
import { accuseByHand, affair, begun, stranger } from "../lib/dispute/affair.ts";
import type { Said, Seat } from "../lib/dispute/hand.ts";
import { disputeEvents, endOf, expectRefuted, expectWhole } from "../lib/dispute/money.ts";
import { defending } from "../lib/dispute/rival.ts";
import { CLOCKS, describeDisputes, WINDOW } from "../lib/dispute/stage.ts";
import { forging, honestly } from "../lib/dispute/story.ts";
import { travel } from "../lib/dispute/time.ts";
import { Watcher } from "../lib/dispute/watcher.ts";
import { eventsOf, whenEvents } from "../lib/market.ts";
import { settleExactly } from "../lib/scenario.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";
import { until } from "../lib/until.ts";

useSimulation();

const STAKE = con("100");
const TASKS = 4;
const LIES_AT = 2;

const asking = ({ job, batch, slot, turn }: Seat, position: bigint): Demand => {
  return { jobId: job.id, batch, slot, turn, kind: "output", position, index: 0 };
};
/** What shows a position of what was said. */
const shown = ({ leaves, stories }: Said, { position, index }: Demand): Answer =>
  answerOutput(
    resultTree(leaves),
    leaves,
    Number(position),
    stories[Number(position)]?.result.output ?? new Uint8Array(),
    index,
  );

describeDisputes("withheld results", (stage) => {
  const withheld = (lies: boolean) =>
    affair(stage(), STAKE, {
      tasks: TASKS,
      publish: false,
      tell: (truth, i) => (lies && i === LIES_AT ? forging(truth, i, { code: 1 }) : honestly(truth, i)),
    });

  /** Games and demands about a result, as they begin. */
  const first = async ({ job }: Seat) => {
    const found: DisputeEvent<"PositionChallenged" | "ChunkDemanded">[] = [];
    for await (const { events } of getDisputeEvents(stage().requester.client, { jobId: job.id })) {
      for (const event of events) {
        if (event.name === "PositionChallenged" || event.name === "ChunkDemanded") found.push(event);
      }
    }
    return found;
  };

  it("nobody shows what is demanded: the result is refuted, the demander has the reward and its payment back", async () => {
    const { market, requester } = stage();
    const { worker, seat } = await withheld(true);
    const watcher = await Watcher.hire(market);
    const { verdict, ask } = await watcher.examine(seat);
    expect(verdict).to.equal("ask");
    const { spec } = seat.job;
    const asked = asking(seat, ask ?? 0n);
    const { id } = await demandChunk(watcher.client, { ...asked, spec });
    const { payment } = await getDemandStatus(watcher.client, { id });
    expect(payment > 0n).to.equal(true);
    await travel(market, CLOCKS.answerFloor + 60);
    await timeoutDemand(watcher.client, { asked, spec });
    const ended = (await disputeEvents(requester.client, id)).at(-1);
    if (ended?.name !== "DemandEnded") throw new Error("a demand that was not answered ends");
    expect([ended.ending, ended.demander, ended.amount]).to.deep.equal(["unanswered", watcher.address, payment]);
    await expectRefuted(stage(), seat, { owner: worker.address, by: watcher.address, stake: STAKE });
  });

  it("all that is demanded is shown: the paths lead to the lie within as many as the tree is deep, and one", async () => {
    const { market, requester } = stage();
    const { worker, seat, said } = await withheld(true);
    const watcher = await Watcher.hire(market);
    const { spec } = seat.job;
    const paths: ShownPath[] = [];
    let last: Demand | undefined;
    let found: bigint | undefined;
    for (let asks = 0; found === undefined; asks++) {
      expect(asks, "demands").to.be.at.most(3);
      const { verdict, ask, wrong } = await watcher.examine(seat, paths);
      if (verdict === "wrong") {
        found = wrong[0];
        break;
      }
      expect(verdict).to.equal("ask");
      const asked = asking(seat, ask ?? 0n);
      if (last === undefined) await demandChunk(watcher.client, { ...asked, spec });
      else await demandAfter(watcher.client, { shown: last, spec, kind: "output", position: asked.position, index: 0 });
      const answer = shown(said, asked);
      await answerDemand(worker.client, { asked, spec, answer });
      paths.push(shownPath(asked, spec, answer) as ShownPath);
      last = asked;
    }
    expect(found).to.equal(BigInt(LIES_AT));
    const { id } = await challengeAfter(watcher.client, { shown: last as Demand, spec, position: BigInt(LIES_AT) });
    const game = (await watcher.game(seat)).game;
    await begun(market, worker.client, seat, { id, game }).defend(worker, defending(said, LIES_AT));
    await watcher.over(seat);
    expect((await endOf(requester.client, id)).ending).to.equal("step");
    await expectRefuted(stage(), seat, { owner: worker.address, by: watcher.address, stake: STAKE });
  });

  it("a requester that verifies its job asks for what is withheld, also after coming late once, and refutes it", async () => {
    const { market, requester } = stage();
    const { worker, seat, said } = await withheld(true);
    const { spec } = seat.job;
    // It has asked before, and comes back when the time to go on from the answer is over.
    const early = asking(seat, 0n);
    await demandChunk(requester.client, { ...early, spec });
    await answerDemand(worker.client, { asked: early, spec, answer: shown(said, early) });
    await travel(market, CLOCKS.answerFloor + 60);
    const verifying = seat.job.verify({ challenge: true });
    const answered = new Set([demandId(requester.client.chainId, spec.resolver, early)]);
    const begin = async (): Promise<{ id: Hex; game: Game } | undefined> => {
      for (const event of await first(seat)) {
        if (event.name === "PositionChallenged") return { id: event.id, game: event };
        if (event.name !== "ChunkDemanded" || answered.has(event.id)) continue;
        answered.add(event.id);
        await answerDemand(worker.client, { asked: event, spec, answer: shown(said, event) });
      }
      return undefined;
    };
    const game = await until("a position is challenged", begin, { seconds: 60 });
    expect(game.game.position).to.equal(BigInt(LIES_AT));
    await begun(market, worker.client, seat, game).defend(worker, defending(said, LIES_AT));
    const { games, wrong } = await verifying;
    expect(wrong.map(({ verdict }) => verdict)).to.deep.equal(["ask"]);
    expect(games.map(({ end }) => end?.won)).to.deep.equal([true]);
    const by = requester.address as Address;
    await expectRefuted(stage(), seat, { owner: worker.address, by, stake: STAKE });
  });

  it("a requester that asks for a chunk has it, or the result is refuted", async () => {
    const { market, requester } = stage();
    const { worker, seat, said } = await withheld(false);
    const { job, batch, slot } = seat;
    const asking = job.requestData({ batch, slot, position: 1n });
    const demands = async (count: number) => {
      const all = (await first(seat)).filter((event) => event.name === "ChunkDemanded");
      return all.length === count && all[count - 1];
    };
    const asked = await until("it asks", () => demands(1));
    await answerDemand(worker.client, { asked, spec: job.spec, answer: shown(said, asked) });
    const output = said.stories[1]?.result.output;
    expect(await asking).to.deep.equal({ kind: "chunk", length: output?.length, data: output });
    const silent = job.requestData({ batch, slot, kind: "input", position: 2n });
    await until("it asks again", () => demands(2));
    await travel(market, CLOCKS.answerFloor + 60);
    expect(await silent).to.deep.equal({ kind: "refuted" });
    const by = requester.address as Address;
    await expectRefuted(stage(), seat, { owner: worker.address, by, stake: STAKE });
  });

  /** A right result of outputs with several chunks, none and one, which are stored nowhere. */
  const unstored = async () => {
    const inputs = [randomBytes(13_000), new Uint8Array(), randomBytes(100)];
    const options = { limits: { steps: 10_000_000n, memoryBytes: 2 ** 18, outputBytes: 2 ** 20 } };
    return { inputs, ...(await affair(stage(), STAKE, { work: { program: echo, inputs }, options, publish: false })) };
  };

  /** The last `count` data requests about a result, once there are `all` of them. */
  const lastOf = (seat: Seat, all: number, count: number) =>
    until(`${all} chunks are asked for`, async () => {
      const found = (await first(seat)).filter((event) => event.name === "ChunkDemanded");
      return found.length === all && found.slice(-count);
    });

  it("a requester has all outputs that it lacks, also where their lengths are told after the window", async () => {
    const { market, requester } = stage();
    const { worker, seat, said, inputs } = await unstored();
    const { job } = seat;
    const answer = (asked: Demand) =>
      answerDemand(worker.client, { asked, spec: job.spec, answer: shown(said, asked) });
    const nothing = { results: [], unshown: [{ batch: 0n, reason: "coins" }], spent: 0n };
    expect(await job.requestOutputs({ maxCoins: 1n })).to.deep.equal(nothing);
    await travel(market, WINDOW - CLOCKS.answerFloor / 3);
    const coins = () => requester.client.provider.getBalance(requester.address as Address);
    const before = await coins();
    const asking = job.requestOutputs({ maxCoins: con("1") });
    const firsts = await lastOf(seat, 3, 3);
    await travel(market, CLOCKS.answerFloor / 2);
    for (const asked of firsts) await answer(asked);
    const rest = await lastOf(seat, 6, 3);
    expect(new Set(rest.map(({ log }) => log.transactionHash)), "at once").to.have.length(1);
    for (const asked of rest) await answer(asked);
    const { results, unshown, spent } = await asking;
    expect(unshown).to.deep.equal([]);
    expect(results.map(({ output }) => output)).to.deep.equal(inputs);
    expect(Number(before - (await coins())) / Number(spent), "what it says it took").to.be.within(1, 1.1);
    expect(await job.requestOutputs({ maxCoins: 0n }), "what was shown is free").to.include({ spent: 0n });
    await settleExactly(requester, job);
    await expectWhole(requester.client, worker.address, STAKE);
  });

  it("a worker that shows a requester only the beginnings of its outputs is refuted", async () => {
    const { market, requester } = stage();
    const { worker, seat, said } = await unstored();
    const { job } = seat;
    const asking = job.requestOutputs({ maxCoins: con("1") });
    for (const asked of await lastOf(seat, 3, 3)) {
      await answerDemand(worker.client, { asked, spec: job.spec, answer: shown(said, asked) });
    }
    await lastOf(seat, 6, 3);
    await travel(market, CLOCKS.answerFloor + 60);
    expect(await asking).to.deep.include({ results: [], unshown: [{ batch: 0n, reason: "refuted" }] });
    await expectRefuted(stage(), seat, { owner: worker.address, by: requester.address as Address, stake: STAKE });
  });

  it("a watcher whose question a friend of the holder asked first goes on after the window all the same", async () => {
    const { market, requester } = stage();
    const { worker, seat, said, truth: known } = await withheld(true);
    const { job, batch, slot, turn } = seat;
    const { spec } = job;
    const [friend, watcher] = [await stranger(market), await stranger(market)];
    const { commitmentOrRoot: root, steps } = await getAssignment(requester.client, { jobId: job.id, batch, slot });
    const result = { jobId: job.id, batch, slot, turn, spec, root, totalSteps: steps };
    const leaves = await Promise.all(said.leaves.map(async (_, i) => (await honestly(known, i)).leaf));
    const truth = async () => new Map(leaves.entries());
    await travel(market, WINDOW - CLOCKS.answerFloor / 3);
    const early = asking(seat, 0n);
    await demandChunk(friend, { ...early, spec });
    expect(await searchWithheld(watcher, result, { truth })).to.deep.equal({ kind: "asked", position: 0n });
    await travel(market, CLOCKS.answerFloor / 2);
    await answerDemand(worker.client, { asked: early, spec, answer: shown(said, early) });
    await closeDemand(friend, { asked: early, spec });
    let step: SearchStep;
    do {
      const asked = (await first(seat)).at(-1) as Demand;
      await answerDemand(worker.client, { asked, spec, answer: shown(said, asked) });
      step = await searchWithheld(watcher, result, { truth });
    } while (step.kind === "asked");
    expect(step).to.deep.equal({ kind: "wrong", position: BigInt(LIES_AT) });
    expect((await first(seat)).at(-1)).to.include({ name: "PositionChallenged", challenger: watcher.address });
  });

  it("a requester that settles ends what nobody ended: a demand and a game that were left alone", async () => {
    const { market } = stage();
    for (const begin of ["demand", "game"] as const) {
      const { worker, seat } = await withheld(false);
      const { spec } = seat.job;
      const gone = await stranger(market);
      if (begin === "demand") await demandChunk(gone, { ...asking(seat, 1n), spec });
      else await accuseByHand(market, gone, seat, 1);
      await travel(market, CLOCKS.answerFloor + 2 * CLOCKS.gameFloor);
      const stop = new AbortController();
      const settling = seat.job.settle({ signal: stop.signal }).catch(() => undefined);
      await whenEvents(seat.job, "AssignmentRefuted");
      stop.abort();
      await settling;
      await expectRefuted(stage(), seat, { owner: worker.address, by: gone.address as Address, stake: STAKE });
    }
  });

  it("an honest worker shows all that strangers demand: it is paid for that, loses nothing, and the batch is settled", async () => {
    const { market, requester } = stage();
    const { worker, seat, said } = await withheld(false);
    const { spec } = seat.job;
    const curious = await stranger(market);
    const before = await worker.client.provider.getBalance(worker.address);
    const demands: Demand[] = [];
    for (const position of [0n, 1n, 3n]) {
      const asked = asking(seat, position);
      await demandChunk(curious, { ...asked, spec });
      await answerDemand(worker.client, { asked, spec, answer: shown(said, asked) });
      demands.push(asked);
    }
    expect((await worker.client.provider.getBalance(worker.address)) >= before, "answers are paid").to.equal(true);
    await travel(market, WINDOW);
    for (const asked of demands) {
      await closeDemand(curious, { asked, spec }).catch((error: unknown) =>
        expect(String(error)).to.match(/DemandStateWrong/),
      );
    }
    await settleExactly(requester, seat.job);
    expect(await eventsOf(seat.job, "AssignmentPaid")).to.have.length(1);
    await expectWhole(requester.client, worker.address, STAKE);
  });
});
