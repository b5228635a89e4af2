import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect } from "chai";
import { pino } from "pino";
import { WorkerError } from "../src/errors.ts";
import { createWorker } from "../src/node.ts";
import { Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

const [OWNER, OPERATOR] = [1, 2];

describe("a worker with real sandbox processes", function () {
  this.timeout(600_000);
  let stage: Stage;

  before(async () => {
    stage = await Stage.open();
    await stage.staff(OWNER, OPERATOR);
  });
  after(() => stage?.close());

  it("stops without leaving processes, and without a second start under one key", async () => {
    const dataDir = stage.folder();
    const lockDir = stage.folder();
    const options = {
      operator: stage.wallet(OPERATOR),
      rpc: stage.node.url,
      deployment: stage.deployment,
      lockDir,
    };
    const log = pino({ level: "silent" });
    const worker = await createWorker({ ...options, dataDir, log });
    let second: unknown;
    await createWorker({ ...options, dataDir: stage.folder(), log }).catch((error: unknown) => {
      second = error;
    });
    expect(second).to.be.instanceOf(WorkerError).with.property("code", "WORKER_LOCKED");
    const before = await executors();
    await worker.start();
    expect((await executors()).length).to.be.greaterThan(before.length);
    const began = Date.now();
    await worker.drain(5);
    expect(Date.now() - began).to.be.lessThan(8_000);
    await until("its executors exit", async () => (await executors()).length <= before.length || undefined);
    expect(JSON.parse(readFileSync(`${dataDir}/status.json`, "utf8"))).to.include({ state: "stopped" });
    await (await createWorker({ ...options, dataDir, log })).stop();
  });
});

/** Processes of this one's group that run tasks: other suites have theirs. */
async function executors(): Promise<string[]> {
  const list = await new Promise<string>((resolve, reject) =>
    execFile("ps", ["-eo", "pid=,pgid=,args="], (error, text) => (error === null ? resolve(text) : reject(error))),
  );
  const processes = list.split("\n").map((line) => line.trim().split(/\s+/));
  const own = processes.find(([pid]) => pid === String(process.pid))?.[1];
  return processes
    .filter(([, group]) => group === own)
    .map((words) => words.slice(2).join(" "))
    .filter(isExecutor);
}

const isExecutor = (line: string): boolean => /executor\.(ts|js)/.test(line);
