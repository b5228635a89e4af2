import { join } from "node:path";
import {
  type Client,
  createClient,
  getDisputeEvents,
  getJobState,
  type Hex,
  type JobId,
  pickOf,
  pickPart,
  type Segment,
  settle,
  timeoutDemand,
  timeoutGame,
} from "@conun/sdk";
import { expect } from "chai";
import { pino } from "pino";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { SeatBooks } from "../src/fleet/books.ts";
import { createWorker } from "../src/node.ts";
import { readDatabase } from "../src/store/database.ts";
import type { Worker } from "../src/worker.ts";
import { attack, demandOf, trailOf } from "./lib/challenger.ts";
import { primesUpTo, Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

useSimulation();

const GAMES = { answerFloor: 300, gameFloor: 600 };
const [OWNER, OPERATOR, ATTACKER] = [1, 2, 6];

interface Line {
  readonly level: number;
  readonly msg: string;
}

describe("a worker that was away", function () {
  this.timeout(300_000);
  let stage: Stage;
  let attacker: Client;
  let folder: string;
  let worker: Worker | undefined;
  let lines: Line[] = [];

  before(async () => {
    stage = await Stage.open(GAMES);
    folder = stage.folder();
    await stage.staff(OWNER, OPERATOR, 0n, 10n ** 21n);
    const { node, deployment } = stage;
    attacker = await createClient({ rpc: node.url, deployment, signer: stage.wallet(ATTACKER), pollingMs: 50 });
  });
  after(async () => {
    await worker?.stop();
    await attacker?.close();
    await stage?.close();
  });

  /** Starts it again, with an empty log. */
  async function start(config = {}): Promise<Worker> {
    lines = [];
    worker = await createWorker({
      operator: stage.wallet(OPERATOR),
      ...{ rpc: stage.node.url, deployment: stage.deployment, dataDir: folder, lockDir: folder },
      config: { work: { cores: 1 }, ...config },
      log: pino({}, { write: (line) => void lines.push(JSON.parse(line)) }),
    });
    await worker.start();
    return worker;
  }
  const errors = () => lines.filter(({ level }) => level >= 50).map(({ msg }) => msg);
  const revealed = (jobId: JobId, batches: number) =>
    until("the results are revealed", async () => {
      const { timeline } = await getJobState(stage.requester, { jobId });
      return timeline.filter(({ name }) => name === "ResultRevealed").length === batches ? true : undefined;
    });
  /** Some rounds and blocks later. */
  const later = async (at: Worker) => {
    const { block } = at.status().chain;
    await until("blocks go by", () => (at.status().chain.block > block + 2 ? true : undefined));
  };

  it("said what it left open; says once what it did not answer in time, and once what was refuted meanwhile", async () => {
    const first = await start();
    const job = { inputs: primesUpTo(1000, 1500), ...stage.provable({ challengeWindow: 3000 }) };
    const { jobId, spec } = await stage.post(job);
    await revealed(jobId, 2);
    await until("the window is known", () =>
      first.status().commitments.filter(({ at }) => at !== undefined).length === 2 ? true : undefined,
    );
    await first.drain();
    expect(first.status().commitments, "the status outlasts the journal").to.have.length(2);
    const left = /^2 results stay open until .*Z: start again before .*Z, or up to 20 CON can be lost$/;
    expect(lines.map(({ msg }) => msg).filter((msg) => left.test(msg))).to.have.length(1);

    await demandOf(attacker, spec, 0);
    await stage.pass(GAMES.answerFloor + 60);
    const late = await start();
    await until("it says that it is late", () => (errors().length > 0 ? true : undefined));
    await later(late);
    expect(errors()).to.deep.equal(["a data request was not answered in time: anyone can have the result overturned"]);
    expect(lines.filter(({ level }) => level === 40)).to.deep.equal([]);
    await late.stop();

    for await (const { events } of getDisputeEvents(attacker, { jobId, names: ["ChunkDemanded"] })) {
      for (const asked of events) if (asked.name === "ChunkDemanded") await timeoutDemand(attacker, { asked, spec });
    }
    const told = await start();
    await until("it says what it lost", () => (errors().length > 0 ? true : undefined));
    expect(errors()).to.deep.equal(["a result of ours was proven wrong: its bond is slashed and held in quarantine"]);
    expect(told.status().refuted).to.have.length(1);
    expect(told.status().refuted[0]).to.include({ job: jobId, batch: "0", slashed: String(10n ** 19n) });
    await told.stop();

    const again = await start();
    await later(again);
    expect(errors()).to.deep.equal([]);
    expect(again.status().refuted).to.have.length(1);
    await again.stop();
  });

  it("books a game that was lost long before it came back", async () => {
    const first = await start();
    const { jobId, spec } = await stage.post({
      inputs: primesUpTo(1200),
      ...stage.provable({ challengeWindow: 3000 }),
    });
    await revealed(jobId, 1);
    const { id, game } = await attack(attacker, spec, jobId);
    const trail = await until("the position is opened", async () => {
      const found = await trailOf(attacker, id);
      return found.midpoints === undefined ? undefined : found;
    });
    await until("the game is booked", () => (first.status().disputes.defended.running === "0" ? undefined : true));
    await first.drain();
    expect(lines.map(({ msg }) => msg).join()).to.match(/a dispute over your result .*: start again before .*Z/);

    const segment = trail.segment as Segment;
    await pickPart(attacker, { game, segment, pick: pickOf(trail.midpoints as Hex[], segment, 0) });
    await stage.pass(2 * GAMES.gameFloor);
    await timeoutGame(attacker, { game, spec, segment: (await trailOf(attacker, id)).segment });
    await stage.anvil.request("anvil_mine", "0x100");

    const late = await start();
    await until("the loss is booked", () => (late.status().disputes.defended.lost === "1" ? true : undefined), 10);
    expect(late.status().disputes.defended).to.include({ running: "0", bonds: "0" });
    await later(late);
    expect(errors()).to.have.length(2);
    await late.stop();
    await later(await start());
    expect(errors()).to.deep.equal([]);
  });

  it("books once what its fleet was paid long before it came back", async () => {
    await worker?.stop();
    const fleet = { enabled: true, port: 0, file: join(folder, "fleet.toml") };
    const first = await start({ fleet });
    const { jobId, spec } = await stage.post({ inputs: primesUpTo(900), ...stage.provable({ challengeWindow: 3000 }) });
    await revealed(jobId, 1);
    await first.stop();
    await stage.pass(4000);
    const { events } = await settle(stage.requester, { spec, batches: [0n] });
    const { earned } = events.find(({ name }) => name === "AssignmentPaid");
    // More than one request for logs covers.
    for (let i = 0; i < 11; i++) await stage.anvil.request("anvil_mine", "0x3e8", "0x0");

    for (let starts = 0; starts < 2; starts++) {
      const late = await start({ fleet });
      await later(late);
      await late.stop();
      using database = readDatabase(join(folder, "worker.db"));
      const books = new SeatBooks(database);
      expect(books.days("").reduce((sum, day) => sum + day.earned, 0n)).to.equal(earned);
      expect(books.unsettled()).to.deep.equal([]);
    }
  });
});
