import { expect } from "chai";
import type { ClientDeployment } from "../../src/client/client.ts";
import { Chronicle, job, MOST_RESULTS, SubgraphUnusable, work } from "../../src/history/index.ts";
import { parametersOf } from "../../src/history/subgraph/parameters.ts";
import { Loopback } from "./loopback.ts";

interface Asked {
  readonly where: { readonly number_gte?: number; readonly _change_block?: { readonly number_gte: number } };
  readonly before: { readonly id?: string };
  readonly ids?: readonly string[];
}

/** What takes markets too large to be lived: `subgraph/test/network.test.ts` compares both sources on real ones. */
describe("a chronicle that follows a subgraph", () => {
  const { signal } = new AbortController();
  const noChain = new Error("the chain was asked");
  const meta = (age = 0) => ({ block: { timestamp: Math.floor(Date.now() / 1000) - age } });
  let server: Loopback;
  let chronicle: Chronicle;

  before(async () => {
    server = await Loopback.start(() => undefined);
    chronicle = new Chronicle({
      deployment: {} as ClientDeployment,
      subgraph: server.url,
      client: () => Promise.reject(noChain),
    });
  });
  after(() => server.stop());

  it("reads a job whole once, then by its changes, and anew where blocks were undone", async () => {
    const BATCHES = 2_500;
    const asked: Asked[] = [];
    let [settled, block, chain] = [5, 10, "a"];
    server.behaviour = ({ variables }) => {
      const { where, before } = variables as unknown as Asked;
      asked.push({ where, before });
      const marks = { last: [{ id: chain, block }], before: before.id === chain ? [before] : [] };
      const [from, changed] = [where.number_gte ?? 0, where._change_block !== undefined];
      const batches = Array.from({ length: BATCHES }, (_, number) => {
        return { number, status: number < settled ? "SETTLED" : "OPEN", assignments: [] };
      }).slice(changed ? settled - 1 : from, changed ? settled : from + 1000);
      const told = {
        ...{
          requester: { id: "0xaa" },
          taskCount: BATCHES,
          maxStepPrice: "1",
          batchSize: 1,
          batchCount: BATCHES,
          settledBatches: settled,
        },
        ...{ funded: 5, reserved: 0, spent: 0, refunded: 0, manifest: null, challenges: [] },
      };
      return { data: { _meta: meta(), ...marks, job: told, batches, newest: [] } };
    };
    const question = job("0x01");
    const done = async () =>
      [...((await chronicle.ask(question, signal))?.batches.values() ?? [])].filter(
        ({ status }) => status === "settled",
      ).length;
    expect(await done()).to.equal(5);
    expect(asked.splice(0)).to.have.length(3);
    [settled, block] = [6, 11];
    expect(await done()).to.equal(6);
    expect(asked.splice(0)).to.deep.equal([
      { where: { job: "0x01", _change_block: { number_gte: 11 } }, before: { id: "a", block: 10 } },
    ]);
    [settled, chain] = [2, "b"];
    expect(await done()).to.equal(2);
    expect(asked.splice(0)).to.have.length(4);
  });

  it("knows no more names than it tells of jobs, however long it is asked", async () => {
    let look = 0;
    const row = (result: number) => ({
      id: `0x${String(result).padStart(64, "0")}${"00".repeat(10)}`,
      ...{ status: "PAID", steps: "1", earned: "1", revealedAt: String(result), owner: { id: "0x" } },
    });
    server.behaviour = ({ variables }) => {
      const { ids = [] } = variables as unknown as Asked;
      const results = Array.from({ length: MOST_RESULTS }, (_, at) => row(look * MOST_RESULTS + at));
      const jobs = ids.map((id) => ({ id, manifestDigest: "0x", manifest: { digest: "0x", name: id } }));
      return { data: { _meta: meta(), last: [], before: [], results, working: [], jobs } };
    };
    for (; look < 3; look++) {
      const { names = [], results } = await chronicle.ask(work(), signal);
      expect([...names.keys()].sort()).to.deep.equal(results.map((result) => result.job).sort());
    }
  });

  it("goes to the chain where the subgraph is behind, or says something else", async () => {
    for (const answer of [
      { data: { _meta: meta(1000), last: [], results: [], working: [] } },
      { hello: "world" },
      "null",
    ]) {
      server.behaviour = () => answer;
      expect(await chronicle.ask(work(), signal).catch((error: unknown) => error)).to.equal(noChain);
      expect(await chronicle.ask(work(), signal, "subgraph").catch((error: unknown) => error)).to.be.instanceOf(
        SubgraphUnusable,
      );
    }
  });

  it("compares the subgraph with market and chain where it can ask for blocks, and then needs no clock", async () => {
    const place = (number: number, hash = `0x${number}` as const) => ({ number, hash, timestamp: 12 * number });
    const blockAt = async (block: number | "latest") => place(block === "latest" ? 500 : block);
    const answer = async (block: object, address: string): Promise<string> => {
      const _meta = { block, hasIndexingErrors: false };
      server.behaviour = () => ({ data: { _meta, market: { address }, last: [], results: [], working: [] } });
      const deployment = { market: "0xAB" } as unknown as ClientDeployment;
      const own = new Chronicle({ deployment, subgraph: server.url, client: () => Promise.reject(noChain), blockAt });
      return own.ask(work(), signal, "subgraph").then(() => "used", String);
    };
    expect(await answer(place(498), "0xab")).to.equal("used");
    expect(await answer(place(498), "0xcd")).to.match(/another market, 0xcd/);
    expect(await answer(place(399), "0xab")).to.match(/101 blocks behind/);
    expect(await answer(place(498, "0x1"), "0xab")).to.match(/498 that is not on the chain/);
  });

  it("reads structs and choices of events as the chain has them", () => {
    const spec = Array.from({ length: 27 }, (_, at) => String(at));
    expect(parametersOf("JobPosted", JSON.stringify({ spec }))).to.deep.equal({
      spec: { taskCount: "5", budget: "8" },
    });
    expect(parametersOf("GameOver", '{"ending":"2"}')).to.deep.equal({ ending: "timeout" });
  });
});
