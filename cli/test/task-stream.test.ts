// The commands that treat a task stream as one job.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { con } from "@conun/sdk";
import { sum } from "@conun/sdk/internal";
import { encodePiece, requireNotStopped, sendLogs, streamKeyOf } from "@conun/sdk/internal/pools";
import { LOOK_BACK_BLOCKS, StatusReader } from "@conun/sdk/internal/status";
import { saveNetwork } from "@conun/sdk/node";
import { expect } from "chai";
import { ZeroAddress } from "ethers";
import { Ledger, totalOf } from "../../network-node/src/access/ledger.ts";
import { readLedger } from "../../network-node/src/access/read-ledger.ts";
import { sendRecord } from "../../network-node/src/access/records.ts";
import { checksKey } from "../../sdk/src/requester/children/keys.ts";
import { OpenJobs } from "../../sdk/src/status/open-jobs.ts";
import { Streams } from "../../sdk/src/status/streams.ts";
import { encode, honest, numbers, poolScene, refusal } from "../../sdk/test/support/pool-scene.ts";
import { inTrustedLab } from "../../sdk/test/support/trusted-lab.ts";
import { start as startProgram } from "../../test/lib/process.ts";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { until } from "../../test/lib/until.ts";
import { jobCommands } from "./lib/job-commands.ts";

useSimulation();

describe("a task stream as one job", function () {
  this.timeout(120_000);
  const scene = poolScene({ relay: () => ({ rpc: scene.bench.anvil.url, deployment: scene.bench.deployment }) });
  /** No member takes a job of this many tasks. */
  const UNTAKEN = 5;
  let folder: string;
  let streams = 0;
  const path = (name) => join(folder, name);
  const start = (...argv) => {
    const env = { CONUN_CONFIG_DIR: path("config"), CONUN_DATA_DIR: folder };
    return startProgram("cli/src/main.ts", argv, { name: "conun", folder, env });
  };
  const command = async (...argv) => {
    const program = start(...argv);
    return { code: Number(await program.ended), stdout: program.out, stderr: program.log };
  };
  const { json } = jobCommands(command, path);

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "conun-stream-"));
    const { anvil, storage, deployment } = scene.bench;
    const network = { name: "local", rpc: [anvil.url], storage: [storage.url], deployment };
    await saveNetwork(network, { path: path("local-network.json") });
  });
  after(() => rmSync(folder, { recursive: true }));

  const ofStream = () => ({ name: "study", stream: { id: `${streams}`.padStart(20, "0") } });
  const post = (tasks, options = ofStream()) =>
    scene.conun.map(scene.program, numbers(tasks), { pool: scene.lab.pool, budget: con("100"), ...options });

  /** @returns The first job of a new stream, which has one task and is settled. */
  async function openStream() {
    streams++;
    const member = { ...honest, joins: ({ spec }) => Number(spec.taskCount) !== UNTAKEN };
    const first = await scene.post([member], 1, ofStream());
    await first.settle();
    return first;
  }

  async function log(job, text) {
    await job.wait();
    const { operator } = scene.workers[0];
    const data = await encodePiece(0, { offset: 0, bytes: encode(text), end: { exitCode: 0, seconds: 1 } }, undefined);
    const claim = { chainId: operator.chainId, market: operator.deployment.market, batch: 0, slot: 0 };
    const chunks = [{ task: 0, run: "0".repeat(16), index: 0, isEnd: true, data }];
    await sendLogs(job, { claim, chunks }, operator.signer);
  }

  it("has one row in the queue, also between two jobs", async () => {
    const first = await openStream();
    await (await post(2)).settle();
    const last = await post(UNTAKEN);
    const reader = new StatusReader(first.client, { storage: [scene.bench.storage.url] });
    const rows = async () => (await reader.read()).queue.flatMap(({ jobs }) => jobs);
    const [row, ...others] = await rows();
    const tasks = { total: 8, done: 3, running: 0, waiting: 5 };
    expect(row).to.deep.include({ jobId: first.id, name: "study", tasks, children: [] });
    expect([others.length, row.waitingFor.length]).to.eql([0, 1]);
    await last.cancel();
    const idle = { ...row, tasks: { ...tasks, waiting: 0 }, waitingFor: [] };
    expect(await rows()).to.eql([idle]);
    await scene.bench.anvil.request("evm_increaseTime", 30);
    await scene.bench.anvil.request("evm_mine");
    expect(await rows()).to.eql([]);
    expect(await reader.recent(1)).to.eql([idle]);
  });

  it("has its jobs found before the blocks that the queue follows", async () => {
    const first = await openStream();
    await post(UNTAKEN, {});
    const last = await (await post(UNTAKEN)).state();
    const followed = new OpenJobs(first.client, last.postedBlock + LOOK_BACK_BLOCKS);
    const earlier = await new Streams(first.client).earlierJobs(last, followed);
    expect(earlier.map(({ jobId }) => jobId)).to.eql([first.id]);
  });

  it("has one bill with its checks, and one row in the list", async () => {
    const first = await openStream();
    const [other, second] = [await post(1, {}), await post(2)];
    const check = await post(1, { key: checksKey(second, 0) });
    for (const job of [other, check]) await job.settle();
    const bills = [await first.settle(), await second.settle()];
    const spent = `${sum(bills.map((bill) => bill.spent))}`;
    const tasks = { total: 3, done: 3, running: 0, waiting: 0 };
    const { stream } = (await json("job", "describe", second.id)).value;
    expect(stream).to.eql({ name: "study", jobs: [first.id, second.id], tasks, spent });
    const { jobs } = (await json("job", "list", "--limit", "2")).value;
    expect(jobs.map(({ jobId }) => jobId)).to.eql([other.id, first.id]);
    expect(jobs[1]).to.include({ streamJobs: 2, tasks: 3, state: "done", spent });
  });

  it("is called after the different names of its jobs", async () => {
    const first = await openStream();
    for (const name of ["sort", "study"]) await post(UNTAKEN, { ...ofStream(), name });
    expect((await json("job", "describe", first.id)).value.stream.name).to.equal("study, sort");
    expect((await command("job", "list", "--limit", "1")).stdout).to.contain(" study, sort ");
    expect((await command("status")).stdout).to.contain(" study, sort ");
  });

  it("has the logs of all its jobs, and follows new ones", async () => {
    const first = await openStream();
    await log(first, "one");
    const following = start("job", "logs", first.id, "-f");
    await until("the first line", () => following.out.includes("one"));
    const second = await post(1);
    await log(second, "two");
    await scene.lab.stop();
    const text = `[${first.id.slice(0, 10)} 0] one\n[${second.id.slice(0, 10)} 0] two\n`;
    expect([Number(await following.ended), following.out]).to.eql([0, text]);
    expect((await command("job", "logs", second.id)).stdout).to.equal(text);
    expect((await command("job", "logs", first.id, "0")).stdout).to.equal("one\n");
    const queued = await post(UNTAKEN);
    expect((await command("job", "logs", queued.id, "0")).stderr).to.contain("No task has started yet");
  });

  it("is stopped by `job cancel`, but not by the stop of one job or by a dry run", async () => {
    const first = await openStream();
    const jobs = [await post(UNTAKEN), await post(UNTAKEN), await post(UNTAKEN, {})];
    await first.cancel({ now: true });
    const refunded = `${con("200")}`;
    expect((await json("job", "cancel", first.id, "--dry-run")).value).to.include({ refunded });
    await requireNotStopped(first, undefined);
    expect((await json("job", "cancel", jobs[1].id, "--now", "--yes")).value).to.include({ refunded, unstopped: 0 });
    expect(await Promise.all(jobs.map(async (job) => (await job.state()).closed))).to.eql([true, true, false]);
    expect((await refusal(requireNotStopped(first, undefined))).message).to.contain("with `conun job cancel`");
  });

  describe("in a lab", () => {
    inTrustedLab(scene);

    it("is stopped by the administrator while no job is open", async () => {
      const first = await openStream();
      await requireNotStopped(first, undefined);
      await sendRecord(await scene.bench.client(0), { kind: "stop", ids: [streamKeyOf(first.spec)], until: 2 ** 32 });
      expect((await refusal(requireNotStopped(first, undefined))).message).to.contain("by the network's administrator");
    });

    it("counts as one job in its user's usage", async () => {
      const { anvil, deployment } = scene.bench;
      const account = scene.conun.address.toLowerCase();
      await sendRecord(await scene.bench.client(0), { kind: "account", name: "colleague", account });
      await openStream();
      await post(UNTAKEN);
      await post(UNTAKEN, {});
      const ledger = new Ledger({ path: folder, genesis: { founders: [{ account }] } });
      const ask = (...request) => anvil.request(...request);
      await readLedger(ledger, ask, { ...deployment, members: ZeroAddress }, Number(await ask("eth_blockNumber")));
      expect(totalOf(ledger.state.users.get("colleague"), "jobs")).to.equal(2n);
    });
  });
});
