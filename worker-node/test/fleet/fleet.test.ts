import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { getJobState, type JobId } from "@conun/sdk";
import { expect } from "chai";
import { endless } from "../../../vm/test/lib/programs.ts";
import { SeatBooks } from "../../src/fleet/books.ts";
import { newFleetKey, readJoinCode, writeJoinCode } from "../../src/fleet/join-code.ts";
import { Seat } from "../../src/fleet/seat.ts";
import type { Reading } from "../../src/idle/reading.ts";
import { createLog } from "../../src/log.ts";
import { createWorker } from "../../src/node.ts";
import { readDatabase } from "../../src/store/database.ts";
import type { Worker } from "../../src/worker.ts";
import { primesUpTo, Stage } from "../lib/stage.ts";
import { until } from "../lib/wait.ts";

const CALM: Reading = { inputIdle: 6000, fullScreen: false, onBattery: false, otherLoad: 0, temperature: undefined };
const log = createLog("silent");
const LONG = {
  ...{
    program: endless,
    batchSize: 8,
    commitTimeout: 600,
    limits: { steps: 10n ** 9n, pages: 64n, outputBytes: 1024n },
  },
  inputs: Array.from({ length: 24 }, (_, i) => ({ stdin: new TextEncoder().encode(String(i)) })),
};

describe("fleet", function () {
  this.timeout(120_000);
  let stage: Stage;
  let hub: Worker;
  let dataDir: string;
  let groups: string;
  const seats = new Map<string, { readonly stop: AbortController; readonly over: Promise<void>; reading: Reading }>();

  before(async () => {
    stage = await Stage.open();
    await stage.staff(1, 2);
    dataDir = stage.folder();
    groups = join(dataDir, "fleet.toml");
    writeFileSync(groups, "[groups.default]\ncores = 1\n");
    hub = await createWorker({
      ...{ operator: stage.wallet(2), rpc: stage.node.url, deployment: stage.deployment, log },
      ...{ dataDir, lockDir: stage.folder() },
      // The hub's own machine computes nothing.
      config: {
        run: { mode: "never" },
        work: { cores: 1, max_task_seconds: 30_000 },
        fleet: { enabled: true, port: 0, file: groups },
      },
    });
    await hub.start();
  });
  after(async () => {
    for (const name of seats.keys()) await leave(name);
    await hub?.stop();
    await stage?.close();
  });

  function take(name: string, group = "default"): void {
    const stop = new AbortController();
    const sitting = { stop, reading: CALM, over: Promise.resolve() };
    const seat = new Seat({
      ...{ code: readJoinCode(hub.joinCode ?? ""), name, group, log, stateDir: stage.folder() },
      id: Buffer.from(name.padEnd(8)).toString("hex"),
      machine: () => ({ read: async () => sitting.reading, close: () => undefined }),
    });
    sitting.over = seat.run(stop.signal);
    seats.set(name, sitting);
  }
  async function leave(name: string): Promise<void> {
    seats.get(name)?.stop.abort();
    await seats.get(name)?.over;
    seats.delete(name);
  }
  const settled = (jobId: JobId, count: number) =>
    until(
      "the job is paid",
      async () => {
        const { batches } = await getJobState(stage.requester, { jobId });
        const paid = [...batches.values()].filter(({ status }) => status === "settled");
        return paid.length === count || undefined;
      },
      60,
    );
  function booked() {
    const database = readDatabase(join(dataDir, "worker.db")) ?? expect.fail();
    const days = new SeatBooks(database).days("2000-01-01");
    database.close();
    return days;
  }
  const states = () =>
    hub
      .status()
      .fleet?.seats.map(({ name, hold }) => `${name} ${hold?.reason ?? "free"}`)
      .sort();

  it("nothing is taken on while no machine is there, and why says so", async () => {
    expect(hub.status().run?.hold?.reason).to.equal("no-seat");
  });

  it("machines join with the code alone, compute, leave, and are used by others; all is paid", async () => {
    take("pc-1");
    take("pc-2");
    await until("both are free", () => states()?.join() === "pc-1 free,pc-2 free" || undefined, 30);
    const { jobId } = await stage.post(LONG);
    await until("both compute", () => hub.status().fleet?.seats.every(({ running }) => running > 0) || undefined, 40);
    const first = seats.get("pc-1");
    if (first !== undefined) first.reading = { ...CALM, inputIdle: 0 };
    await until("one is in use", () => states()?.includes("pc-1 in-use") || undefined, 10);
    take("pc-3");
    await leave("pc-2");
    await settled(jobId, 3);
    const days = booked();
    expect(days.reduce((sum, { tasks }) => sum + tasks, 0)).to.be.at.least(24);
    expect(days.some(({ earned }) => earned > 0n)).to.equal(true);
  });

  it("a group's rules change while machines compute, and a job's sample is paid to who computed it", async () => {
    writeFileSync(groups, '[groups.default]\nmode = "never"\n[groups.vip]\nmode = "always"\n');
    await until("the group stands still", () => states()?.includes("pc-3 never") || undefined, 20);
    take("pc-4", "vip");
    await until("the other computes", () => states()?.includes("pc-4 free") || undefined, 30);
    const { jobId } = await stage.post({ inputs: primesUpTo(10) });
    await settled(jobId, 1);
    await until("it is booked", () => booked().find(({ name, earned }) => name === "pc-4" && earned > 0n), 30);
  });

  it("a stopped job ends on the machines, at no cost", async () => {
    const limits = { ...LONG.limits, steps: 10n ** 11n };
    const { jobId } = await stage.post({ ...LONG, limits, batchSize: 1, commitTimeout: 30_000 });
    const job = await stage.attach(jobId);
    const isComputing = () => hub.status().fleet?.seats.some(({ running }) => running > 0);
    await job.wait({ until: ({ claimed }) => claimed > 0 && isComputing() });
    expect(await job.cancel({ now: true })).to.include({ unstopped: 0, refunded: job.spec.budget });
    await until("the machines are free", () => !isComputing() || undefined);
  });

  it("who has another code, or names no group, is told and kept out", async () => {
    const { host, port } = readJoinCode(hub.joinCode ?? "");
    const said: string[] = [];
    const stop = new AbortController();
    const stranger = (key: Buffer, group: string) =>
      new Seat({
        ...{ code: { host, port, key }, name: "stranger", group, log, stateDir: stage.folder() },
        ...{ id: "0".repeat(16), machine: () => expect.fail(), onState: (text: string) => void said.push(text) },
      }).run(stop.signal);
    const both = [stranger(newFleetKey(), "default"), stranger(readJoinCode(hub.joinCode ?? "").key, "bar")];
    await until("both are refused", () => said.length >= 2 || undefined, 20);
    stop.abort();
    await Promise.all(both);
    expect(said.join()).to.contain('no group "bar"');
    expect(states()?.some((state) => state.startsWith("stranger"))).to.equal(false);
  });

  it("a code is one word that says all", () => {
    for (const host of ["192.168.0.10", "fd00::1", "hub.local"]) {
      const code = { host, port: 8557, key: newFleetKey() };
      expect(readJoinCode(writeJoinCode(code))).to.deep.equal(code);
      const several = {
        ...code,
        others: [
          { host: "10.0.0.2", port: 8557 },
          { host: "fd00::2", port: 1 },
        ],
      };
      expect(readJoinCode(writeJoinCode(several))).to.deep.equal(several);
    }
    for (const wrong of [
      "",
      "conun://x/",
      "https://a:1/AAAA",
      writeJoinCode({ host: "a", port: 1, key: newFleetKey() }).slice(0, -2),
    ]) {
      expect(() => readJoinCode(wrong), wrong).to.throw("not a fleet join code");
    }
  });
});
