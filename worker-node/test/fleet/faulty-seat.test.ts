import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { con, getJobState, type JobId } from "@conun/sdk";
import { expect } from "chai";
import { pino } from "pino";
import { echo } from "../../../vm/test/lib/programs.ts";
import { mattersOf } from "../../src/alerts/matters.ts";
import { createWorker } from "../../src/node.ts";
import type { Worker } from "../../src/worker.ts";
import { TestSeat } from "../lib/seats.ts";
import { Stage } from "../lib/stage.ts";
import { until } from "../lib/wait.ts";

const LIMITS = { steps: 1_000_000n, pages: 2n, outputBytes: 64n };
const inputsOf = (count: number) => Array.from({ length: count }, (_, i) => ({ stdin: Buffer.from(`task ${i}`) }));

describe("fleet: seats whose memory fails, on a market", function () {
  this.timeout(180_000);
  const logged: string[] = [];
  let stage: Stage;
  let hub: Worker;
  let watcher: Worker;
  let dataDir: string;
  let seats: readonly [TestSeat, TestSeat, TestSeat];

  before(async () => {
    stage = await Stage.open();
    await stage.staff(1, 2, con("1000"), con("1000"));
    dataDir = stage.folder();
    const file = join(dataDir, "fleet.toml");
    writeFileSync(file, '[groups.default]\nmode = "always"\ncores = 1\n');
    const network = { rpc: stage.node.url, deployment: stage.deployment, lockDir: stage.folder() };
    hub = await createWorker({
      ...{ ...network, operator: stage.wallet(2), dataDir },
      log: pino({ level: "info" }, { write: (line) => void logged.push(line) }),
      config: { run: { mode: "never" }, work: { cores: 1 }, fleet: { enabled: true, port: 0, file } },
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

  it("a seat that changes the first byte costs no bond, and is named everywhere", async () => {
    seats[1].isWrong = () => true;
    const { jobId } = await stage.post({
      program: echo,
      inputs: inputsOf(12),
      ...stage.provable({ batchSize: 4, limits: LIMITS }),
    });
    const looks = () => watcher.status().watch.looks.map(({ verdict, looks }) => `${looks} ${verdict}`);
    await until("the challenger finds all right", () => looks().join() === "3 right" || undefined, 100);
    await stage.pass(40);
    const isPaid = async () => (await batchesOf(jobId)).filter(({ status }) => status === "settled").length === 3;
    await until("all is paid", async () => (await isPaid()) || undefined);
    expect([hub.status().slashed, out()]).to.deep.equal(["0", ["pc-2"]]);
    expect(logged.filter((line) => line.includes("pc-2 computed wrongly"))).to.have.length(1);
    expect(logged.join()).to.not.contain(hub.joinCode?.split("/").at(-1));
    expect(
      mattersOf(hub.status(), 0n)
        .map(({ text }) => text)
        .join(),
    ).to.match(/pc-2 .*computed wrongly.*--admit pc-2/);
    const metrics = () => readFileSync(join(dataDir, "metrics.prom"), "utf8");
    await until("metrics name it", () => /conun_fleet_seat_out\{.*name="pc-2".*\} 1/.test(metrics()) || undefined);
  });
});
