import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { DatabaseSync } from "node:sqlite";
import { con } from "@conun/sdk";
import { inputRegion, type ProgramId } from "@conun/vm";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";
import { pino } from "pino";
import { echo } from "../../../vm/test/lib/programs.ts";
import { parseConfig } from "../../src/config/load.ts";
import { type Fleet, openFleet } from "../../src/fleet/open-fleet.ts";
import { writeAdmitted } from "../../src/fleet/out.ts";
import { openScheduler, type Scheduler } from "../../src/fleet/scheduler.ts";
import { verdictOf } from "../../src/fleet/verdict.ts";
import type { RunGate } from "../../src/idle/gate.ts";
import { type Execute, poolExecute, poolReplay, taskOf } from "../../src/runtime/execute.ts";
import { openDatabase } from "../../src/store/database.ts";
import { Notes } from "../../src/store/notes.ts";
import { jobOf } from "../lib/samples.ts";
import { spoiled, TestSeat } from "../lib/seats.ts";
import { until } from "../lib/wait.ts";

const { signal } = new AbortController();
const job = jobOf();
/** So much that one checked answer earns all the trust that there is. */
const RICH = con("1000000000");

describe("fleet: checks of seats", function () {
  this.timeout(120_000);
  const pool = createPool({ size: 1 });
  let folder: string;
  let database: DatabaseSync;
  let fleet: Fleet;
  let scheduler: Scheduler;
  let code: string;
  let programId: ProgramId;
  let seats: TestSeat[];
  let logged: string[];
  let hub: { answers: number; isWrong: boolean; outvoted: string[] };
  let batch = 0n;

  /** A hub whose own machine takes no tasks. */
  async function startHub(): Promise<void> {
    const file = join(folder, "fleet.toml");
    writeFileSync(file, '[groups.default]\nmode = "always"\ncores = 1\n');
    database = await openDatabase(join(folder, "worker.db"));
    const execute: Execute = async (...asked) => {
      hub.answers++;
      const outcome = await poolExecute(pool)(...asked);
      return hub.isWrong ? spoiled(outcome) : outcome;
    };
    const given = {
      ...{ database, dataDir: folder, execute, interpret: poolReplay(pool), pool, notes: new Notes(database) },
      config: parseConfig({ work: { cores: 1 }, fleet: { enabled: true, port: 0, file } }),
      gate: { hold: { reason: "never" }, workingMs: () => 0 } as RunGate,
      log: pino({ level: "error" }, { write: (line) => void logged.push(line) }),
      ...{ neighbours: () => [], wake: () => undefined, onHubWrong: (task) => void hub.outvoted.push(task) },
    };
    scheduler = openScheduler(given);
    fleet = openFleet({ ...given, scheduler });
    code = await fleet.start();
    ({ programId } = await fleet.programs.load(echo));
  }
  async function round(): Promise<void> {
    for (const service of [fleet.keepSeats, ...scheduler.services({ journal: undefined as never })])
      await service.round?.();
  }
  async function stopHub(): Promise<void> {
    await Promise.all(seats.splice(0).map((seat) => seat.leave()));
    await fleet.hub.stop();
    await round();
    database.close();
  }
  async function seated<const Names extends string[]>(...names: Names) {
    const come = names.map((name) => new TestSeat(code, name, folder));
    seats.push(...come);
    const isThere = () => fleet.status().seats.filter(({ hold }) => hold?.reason !== "starting").length;
    await until("the seats are there", () => isThere() === seats.length || undefined);
    return come as { [K in keyof Names]: TestSeat };
  }
  /** Runs a batch, and returns how many of its outputs are wrong. */
  async function wrongIn(count: number, pay = 0n): Promise<number> {
    const texts = Array.from({ length: count }, (_, i) => `task ${i}`);
    const tasks = texts.map((text, i) =>
      taskOf(job, programId, {
        index: BigInt(i),
        input: inputRegion({ stdin: Buffer.from(text) }),
        timeoutSeconds: 60,
      }),
    );
    const work = { job, batch: ++batch, program: echo, pay: () => pay };
    const { outcomes } = await scheduler.computer.run({ tasks, signal, work });
    return outcomes.filter(({ output }, i) => Buffer.from(output).toString() !== texts[i]).length;
  }
  const out = () => fleet.status().out?.map(({ name }) => name);

  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "conun-checks-"));
    [seats, logged, hub] = [[], [], { answers: 0, isWrong: false, outvoted: [] }];
    await startHub();
  });
  afterEach(async () => {
    await stopHub();
    rmSync(folder, { recursive: true, force: true });
  });
  after(() => pool.stop());

  it("a seat that is wrong is out, also after restarts, until its owner lets it in", async () => {
    const [, bad] = await seated("pc-1", "pc-2");
    bad.isWrong = true;
    expect(await wrongIn(10)).to.equal(0);
    expect(out()).to.deep.equal(["pc-2"]);
    expect(logged).to.have.length(1);
    expect(logged[0]).to.match(/--admit pc-2.*pc-2 computed a wrong result/);
    await until("the seat knows it", () => bad.state.includes("computed a wrong result") || undefined);

    await stopHub();
    await startHub();
    const [, mended] = await seated("pc-1", "pc-2");
    expect(await wrongIn(4)).to.equal(0);
    expect([mended.answers, out()]).to.deep.equal([0, ["pc-2"]]);
    await writeAdmitted(folder, fleet.status().out ?? []);
    await round();
    await until("it is free", () => fleet.status().seats.every(({ hold }) => hold === undefined) || undefined);
    mended.isWrong = true;
    expect(await wrongIn(4)).to.equal(0);
    await round();
    expect([mended.answers > 0, out()]).to.deep.equal([true, ["pc-2"]]);
  });

  it("trust is earned and kept; a seat that breaks down after that gets nothing into a result", async () => {
    const answers = () => seats.reduce((sum, seat) => sum + seat.answers, hub.answers);
    await seated("pc-1", "pc-2");
    await wrongIn(20);
    expect(answers(), "all is checked at first").to.be.at.least(40);
    await wrongIn(4, RICH);
    await stopHub();
    await startHub();
    const [, failing] = await seated("pc-1", "pc-2");
    await wrongIn(4); // both have the program from here on
    const warm = answers();
    await wrongIn(100);
    expect(answers() - warm, "little is checked later").to.be.within(101, 150);
    const before = batch;
    expect(scheduler.isDoubtful(job.id, before)).to.equal(false);

    failing.isWrong = true;
    for (const sound = failing.answers; failing.answers === sound;) expect(await wrongIn(1)).to.equal(0);
    expect(out()).to.deep.equal(["pc-2"]);
    expect([before, batch].map((one) => scheduler.isDoubtful(job.id, one))).to.deep.equal([true, false]);
  });

  it("the hub checks its only seat, and a seat that is right is not put out by a hub that is wrong", async () => {
    await seated("pc-1");
    expect([await wrongIn(3), hub.answers]).to.deep.equal([0, 3]);
    hub.isWrong = true;
    expect(await wrongIn(1)).to.equal(0);
    expect([out(), hub.outvoted.length]).to.deep.equal([[], 1]);
  });

  it("two seats with one fault neither vouch for each other nor put a third one out", () => {
    const said = (byte: number, who = "") => ({
      outcome: { kind: "halted", code: 0, steps: 1n, output: Uint8Array.of(byte) } as const,
      ...{ isHub: who === "hub", isProven: who === "proven" },
    });
    const verdict = (...opinions: ReturnType<typeof said>[]) => verdictOf(opinions)?.[0]?.outcome.output[0];
    expect(verdict(said(1, "hub"))).to.equal(undefined);
    expect(verdict(said(1), said(1, "proven"))).to.equal(1);
    expect(verdict(said(9), said(9))).to.equal(undefined);
    expect(verdict(said(9, "proven"), said(9), said(1))).to.equal(undefined);
    expect(verdict(said(9), said(9), said(1), said(1, "hub"))).to.equal(undefined);
    expect(verdict(said(9), said(9), said(1), said(1, "hub"), said(1))).to.equal(1);
  });
});
