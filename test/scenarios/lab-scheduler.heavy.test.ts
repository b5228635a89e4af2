// Python's native jobs through the scheduler of a real validator, with real workers and containers.
import { writeFileSync } from "node:fs";
import { getMarketEvents } from "@conun/sdk";
import { weiOfThreadMicros } from "@conun/sdk/internal";
import { expect } from "chai";
import { openFolder } from "../../network-node/src/folder/folder.ts";
import { connectMember } from "../../network-node/src/member/client.ts";
import { Database } from "../../network-node/src/scheduler/database.ts";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { type Computer, type Lab, startLab } from "../lib/lab.ts";
import { backUp, restoreOnEmptyDisk } from "../lib/lab-backup.ts";
import type { Program } from "../lib/process.ts";
import { startPython, succeeded } from "../lib/snakemake.ts";
import { until } from "../lib/until.ts";

const START = "conun network start lab --closed --trusted";

const SLOW_CALLS = `import conun, time
def slow(number):
    time.sleep(0.5)
    return number
with conun.Executor(native=True, progress=False) as pool:
    for number in pool.map(slow, range(16)):
        print(number, flush=True)
`;

describeWithEngines("a lab with a scheduler", function () {
  this.timeout(900_000);
  let lab: Lab;
  let laptop: Computer;
  let validator: Program;
  let workers: Program[];
  const python = (...args) => startPython(laptop, laptop.folder, args);
  const usage = async () => JSON.parse((await laptop.run("conun network usage --output json")).out).users[0];

  before(async () => {
    lab = await startLab(START);
    ({ validator } = lab);
    const invitation = await lab.invite("desktops --worker --machines 2");
    const desktop = (name) => lab.desktop(name, invitation, { env: { CONUN_WORK_CORES: "1" } });
    [laptop, ...workers] = await Promise.all([lab.user("student"), desktop("pc1"), desktop("pc2")]);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("runs maps and executors without a claim by any machine", async () => {
    const { log } = await succeeded(python("-m", "unittest", "discover", at("python/tests"), "network_scheduler.py"));
    expect(log).to.contain("Ran 11 tests");
    for (const worker of workers)
      expect(worker.log)
        .to.contain("scheduler")
        .and.not.match(/claim|commit(ted)? to a/i);
    expect((await laptop.run("conun status")).out).to.contain("no job is waiting or running");
  });

  it("delivers each result once although a machine is killed and the server restarts", async () => {
    writeFileSync(`${laptop.folder}/slow.py`, SLOW_CALLS);
    const running = await python("slow.py");
    await until("a result", () => running.out.includes("1\n"), { context: () => running.log });
    await Promise.all([workers[1].end("SIGKILL"), validator.end()]);
    validator = lab.server.start("conun network start lab --no-index");
    expect((await succeeded(running)).out).to.equal(`${[...Array(16).keys()].join("\n")}\n`);
  });

  it("refuses a task whose time limit exceeds the rest of the quota", async () => {
    await lab.server.run("conun network quota student --compute 1h");
    const refused = await python("-c", "import conun; list(conun.map(abs, [1], native=True))");
    expect(await refused.ended).to.equal(1);
    expect(refused.log).to.contain("A task may use 4 thread-hours").and.contain("--seconds");
  });

  it("pays on chain what its table has billed, and keeps the table in a backup", async () => {
    const { computeUsed } = await usage();
    const client = await connectMember(
      await openFolder(`${lab.server.folder}/lab/server`),
      new AbortController().signal,
    );
    let paid = 0n;
    const isPaid = async () => {
      paid = 0n;
      for await (const { events } of getMarketEvents(client, { names: ["ResultRevealed"] })) {
        for (const { totalSteps } of events) paid += totalSteps;
      }
      return String(weiOfThreadMicros(Number(paid))) === computeUsed;
    };
    await until("the statements equal the usage", isPaid, { context: () => validator.log }).finally(() =>
      client.close(),
    );
    expect(Number(paid)).to.be.greaterThan(8e6);
    await backUp(lab);
    await validator.end();
    const { server, started } = await restoreOnEmptyDisk(lab);
    await started.end();
    using table = new Database(`${server.folder}/lab/server/data/scheduler.db`);
    expect(table.get("SELECT total(micros) AS micros FROM jobs").micros).to.equal(Number(paid));
  });
});
