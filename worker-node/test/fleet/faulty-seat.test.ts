import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { con, getJobState, type JobId } from "@conun/sdk";
import { expect } from "chai";
import { pino } from "pino";
import { echo } from "../../../vm/test/lib/programs.ts";
import { mattersOf } from "../../src/alerts/matters.ts";
import { createWorker } from "../../src/node.ts";
import type { Worker } from "../../src/worker.ts";
import { echoInputs, TestSeat } from "../lib/seats.ts";
import { Stage } from "../lib/stage.ts";
import { until } from "../lib/wait.ts";

const LIMITS = { steps: 1_000_000n, pages: 2n, outputBytes: 64n };

describe("fleet: seats whose memory fails, on a market", function () {
  this.timeout(180_000);
  const logged: string[] = [];
  let stage: Stage;
  let hub: Worker;
  let watcher: Worker;
  let dataDir: string;
  let seats: readonly TestSeat[];

  before(async () => {
    stage = await Stage.open({}, { fillTimeout: 3600 });
    await stage.staff(1, 2, con("1000"), con("1000"));
    dataDir = stage.folder();
    const file = join(dataDir, "fleet.toml");
    writeFileSync(file, '[groups.default]\nmode = "always"\ncores = 1\n');
    const network = { rpc: stage.node.url, deployment: stage.deployment, lockDir: stage.folder() };
    hub = await createWorker({
      ...{ ...network, operator: stage.wallet(2), dataDir },
      log: pino({ level: "info" }, { write: (line) => void logged.push(line) }),
      config: { run: { mode: "never" }, work: { cores: 1 }, fleet: { enabled: true, port: 0, file, risk: "1000000" } },
    });
    watcher = await createWorker({
      ...{ ...network, operator: stage.wallet(3), dataDir: stage.folder(), works: false },
      config: { log: { level: "silent" }, work: { cores: 1 }, watch: { enabled: true, share: 1 } },
    });
    await Promise.all([hub.start(), watcher.start()]);
    const seat = (name: string) => new TestSeat(hub.joinCode ?? "", name, stage.folder());
    seats = [seat("pc-1"), seat("pc-2"), seat("pc-3")];
    await until("all are free", () => hub.status().fleet?.seats.filter(({ hold }) => !hold).length === 3 || undefined);
  });
  after(async () => {
    await Promise.all((seats ?? []).map((seat) => seat.leave()));
    await Promise.all([hub?.stop(), watcher?.stop()]);
    await stage?.close();
  });

  const out = () => hub.status().fleet?.out?.map(({ name }) => name);
  const batchesOf = async (jobId: JobId) => [...(await getJobState(stage.requester, { jobId })).batches.values()];

  /** Has a job by proofs done before the eyes of a challenger. */
  async function isPaidInFull(): Promise<void> {
    const right = () => watcher.status().watch.looks.find(({ verdict }) => verdict === "right")?.looks ?? 0;
    const before = right();
    const terms = stage.provable({ batchSize: 4, limits: LIMITS, challengeWindow: 600 });
    const { jobId } = await stage.post({ program: echo, inputs: echoInputs(12), ...terms });
    await until("the challenger finds all right", () => right() === before + 3 || undefined);
    await stage.pass(610);
    const isPaid = async () => (await batchesOf(jobId)).filter(({ status }) => status === "settled").length === 3;
    await until("all is paid", async () => (await isPaid()) || undefined);
    expect(hub.status().slashed).to.equal("0");
  }

  it("a trusted seat that breaks down costs no bond, and what waits to be shown is computed again", async () => {
    await stage.post({ program: echo, inputs: echoInputs(60), batchSize: 60, replicas: 2, limits: LIMITS });
    await until("a result waits for others", () => hub.status().commitments[0]);
    const [busiest] = seats.toSorted((a, b) => b.answers - a.answers) as [TestSeat];
    busiest.isWrong = true;
    // The others may do a whole job without it.
    for (const sound = busiest.answers; busiest.answers === sound;) await isPaidInFull();
    expect(out()).to.deep.equal([busiest.name]);
    await until("it was computed again", () => logged.find((line) => line.includes("computed again: it is correct")));
  });

  it("nor does one that has earned no trust; it is named everywhere", async () => {
    const second = seats.find(({ isWrong }) => !isWrong) as TestSeat;
    const { name } = second;
    second.isWrong = true;
    await isPaidInFull();
    expect(out()).to.have.length(2).and.include(name);
    expect(logged.filter((line) => line.includes(`${name} computed a wrong result`))).to.have.length(1);
    expect(logged.join()).to.not.contain(hub.joinCode?.split("/").at(-1));
    const alerts = mattersOf(hub.status(), 0n).map(({ text }) => text);
    expect(alerts.join()).to.match(new RegExp(`${name} .*computed a wrong result.*--admit ${name}`));
    const named = new RegExp(`conun_fleet_seat_out\\{.*name="${name}".*\\} 1`);
    await until("metrics name it", () => named.test(readFileSync(join(dataDir, "metrics.prom"), "utf8")) || undefined);
  });
});
