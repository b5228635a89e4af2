import { type ChildProcessByStdio, spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { getJobState } from "@conun/sdk";
import { saveNetwork } from "@conun/sdk/node";
import { expect } from "chai";
import { scriptOf } from "../../test/lib/command.ts";
import { startSigner } from "../../test/lib/signer.ts";
import { primesUpTo, Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

type Child = ChildProcessByStdio<null, Readable, Readable>;

const MAIN = scriptOf("worker-node/src/main.ts");
const [OWNER, OPERATOR] = [1, 2];

describe("somebody who starts a worker without stake", function () {
  this.timeout(240_000);
  let stage: Stage;
  let signer: Awaited<ReturnType<typeof startSigner>>;
  let folder: string;
  let worker: Child;

  before(async () => {
    stage = await Stage.open();
    folder = stage.folder();
    signer = await startSigner([stage.wallet(OPERATOR).privateKey]);
    await saveNetwork(
      { name: "local", rpc: [stage.node.url], storage: [stage.storage.url], deployment: stage.deployment },
      { path: join(folder, "local-network.json") },
    );
  });
  after(async () => {
    worker?.kill("SIGKILL");
    await signer?.stop();
    await stage?.close();
  });

  function run(...args: string[]): Child {
    const clean = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("CONUN_")));
    const places = {
      CONUN_CONFIG_DIR: folder,
      CONUN_DATA_DIR: folder,
      CONUN_KEY_SIGNER: signer.url,
      CONUN_WORK_CORES: "1",
    };
    const all = ["--conditions=conun-source", MAIN, ...args];
    return spawn(process.execPath, all, { env: { ...clean, ...places }, stdio: ["ignore", "pipe", "pipe"] });
  }
  async function json(...args: string[]) {
    const child = run(...args, "--output", "json");
    const [out, err] = await Promise.all([text(child.stdout), text(child.stderr)]);
    expect(out, err).to.match(/^\{.*\}\n$/);
    return JSON.parse(out);
  }

  it("is told what the market paid, and the worker goes on by itself once it is authorised", async () => {
    worker = run("start", "--log-level", "error");
    let [out, err] = ["", ""];
    worker.stdout.on("data", (some) => (out += some));
    worker.stderr.on("data", (some) => (err += some));
    await until("it says that nobody was paid", () => /no worker of this market was paid/.test(err) || undefined);
    expect(out).to.match(/^The worker 0x\w{40} runs\.\n$/);
    expect(err).to.match(/has no stake.*starts automatically.*no reason to stake yet/s);
    await stage.staff(OWNER, OPERATOR);
    const { jobId } = await stage.post({ inputs: primesUpTo(10, 100, 1000, 2000) });
    await until("its results are paid", async () => {
      const { batches } = await getJobState(stage.requester, { jobId });
      return [...batches.values()].filter(({ status }) => status === "settled").length === 2 || undefined;
    });
  });

  it("can compare what a machine would have earned with what this one did", async () => {
    writeFileSync(join(folder, "worker.toml"), '[watch]\ncoins_per_con = "0.1"\n');
    const [week, earnings] = await Promise.all([json("simulate"), json("earnings", "--watts", "50")]);
    expect(week.market).to.include({ workers: 1, jobs: 1, results: 2, earned: earnings.total.earned });
    expect(week.earned).to.equal(earnings.total.earned);
    expect(BigInt(week.costs.gas) > 0n).to.equal(true);
    expect(week.advice.command).to.equal("conun-worker earnings");
    expect(earnings.recent.week.earned).to.equal(earnings.total.earned);
    expect(BigInt(earnings.recent.week.costs.gas) > 0n).to.equal(true);
  });

  it("gets one line of JSON from a worker, as scripts read it", async () => {
    worker.kill("SIGTERM");
    await until("it has ended", () => worker.exitCode ?? undefined);
    worker = run("start", "--output", "json", "--state-dir", join(folder, "other"), "--log-level", "silent");
    const [line] = await Promise.race([worker.stdout.take(1).toArray(), text(worker.stderr).then((err) => [err])]);
    expect(JSON.parse(String(line))).to.include({ ready: true, pid: worker.pid });
  });
});
