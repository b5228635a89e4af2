import { once } from "node:events";
import { con, createClient, getJobState, type JobId } from "@conun/sdk";
import { encodeExtension } from "@conun/sdk/protocol";
import { HostFailure } from "@conun/vm";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";
import { pino } from "pino";
import { writeRecord } from "../../sdk/src/requester/segments/record.ts";
import { mixer, mixerInput } from "../../test/lib/programs.ts";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { until } from "../../test/lib/until.ts";
import type { ConfigInput } from "../src/config/schema.ts";
import { createWorker } from "../src/node.ts";
import type { Worker, WorkerModules } from "../src/worker.ts";
import { eventsOf, stakeOf } from "./lib/power.ts";
import { word } from "./lib/samples.ts";
import { primesUpTo, Stage } from "./lib/stage.ts";

useSimulation();

const HONEST = 1;
const FORGER = 3;
const ANSWER_SECONDS = 300;
const FILL_SECONDS = 60;
/** More steps than the slice by which a worker times a job. */
const LONG_TURNS = 160_000_000;
const VERSION_2 = { version: 2, extension: encodeExtension({ replaySpeed: 3n * 10n ** 9n }) };
const TWO_REPLICAS = { replicas: 2, maxReplicas: 2 };

/** Answers at once, and runs nothing. */
const forging = (steps = 1_000n): WorkerModules => ({
  disputes: false,
  execute: () => async () => ({ kind: "halted", code: 0, output: Buffer.from("7\n"), steps }),
});
const withReplay = (replay): WorkerModules => ({ pool: (options) => Object.assign(createPool(options), { replay }) });
const never = (signal: AbortSignal) => once(signal, "abort").then(() => signal.throwIfAborted());

describe("an honest worker beside a forger", function () {
  this.timeout(120_000);
  let stage: Stage;
  const workers: Worker[] = [];
  const lines: string[] = [];

  beforeEach(async () => {
    stage = await Stage.open({ answerFloor: ANSWER_SECONDS, gameFloor: 600 }, { fillTimeout: FILL_SECONDS });
    for (const owner of [HONEST, FORGER]) await stage.staff(owner, owner + 1, 0n, con("1000"));
  });
  afterEach(async () => {
    await Promise.all(workers.splice(0).map((worker) => worker.stop()));
    await stage?.close();
    lines.length = 0;
  });

  async function hire(owner: number, modules: WorkerModules, config: ConfigInput = {}, works = true): Promise<Worker> {
    const dataDir = stage.folder();
    const options = {
      operator: stage.wallet(owner + 1),
      rpc: stage.node.url,
      deployment: stage.deployment,
      dataDir,
      lockDir: dataDir,
      works,
      log: pino({ level: "info" }, { write: (line: string) => void lines.push(`${owner} ${line}`) }),
      config: { ...config, work: { cores: 1, ...config.work }, defend: { rivals: owner === HONEST } },
    };
    const worker = await createWorker(options, modules);
    workers.push(worker);
    await worker.start();
    return worker;
  }
  const context = () => `${lines.slice(-30).join("")}${JSON.stringify(workers.map((one) => one.status().refusals))}`;
  const when = (what: string, condition) => until(what, condition, { seconds: 60, context });
  const event = (jobId: JobId, name: string) => when(name, async () => (await eventsOf(stage, jobId)).includes(name));
  const verdictOf = (worker: Worker) => when("a verdict", () => worker.status().watch.looks[0]?.verdict);
  async function honestStatus(jobId: JobId) {
    const { batches } = await getJobState(stage.requester, { jobId });
    return batches.get(0n)?.assignments.find(({ owner }) => owner === stage.wallet(HONEST).address)?.status;
  }

  describe("with a result of its own", () => {
    const post = (challengeWindow: number) =>
      stage.post({ inputs: primesUpTo(1000), ...stage.provable({ ...VERSION_2, ...TWO_REPLICAS, challengeWindow }) });

    it("challenges in time although the interpreter never ends, and is paid instead of fined", async () => {
      const before = await stakeOf(stage, HONEST);
      await hire(
        HONEST,
        withReplay((_id, _region, _limits, { signal }) => never(signal)),
      );
      await hire(FORGER, forging());
      const { jobId } = await post(30);
      await event(jobId, "ResultContested");
      await stage.pass(ANSWER_SECONDS + 60);
      await event(jobId, "AssignmentRefuted");
      await stage.pass(3_600);
      await when("it is paid", async () => (await honestStatus(jobId)) === "paid");
      expect(await stakeOf(stage, HONEST)).to.equal(before);
    });

    it("challenges although the interpreter fails", async () => {
      await hire(
        HONEST,
        withReplay(() => Promise.reject(new HostFailure("host-timeout", "It ran too long."))),
      );
      await hire(FORGER, forging());
      await event((await post(600)).jobId, "ResultContested");
    });

    it("challenges nothing if a second native run contradicts its first", async () => {
      const endless = withReplay((_id, _region, _limits, { signal }) => never(signal));
      const faulty = await hire(HONEST, { ...endless, execute: forging(2_000n).execute });
      await hire(FORGER, forging());
      const { jobId } = await post(600);
      expect(await verdictOf(faulty)).to.equal("skipped");
      expect(lines.join()).to.contain("a second run on the engine gave another result");
      expect(await eventsOf(stage, jobId)).to.not.include("ResultContested");
    });

    it("requests outputs on chain that storage never sends, without computing the batch again", async () => {
      let runs = 0;
      const execute = (run) => (task, signal) => {
        runs++;
        return run(task, signal);
      };
      const honest = await hire(HONEST, { execute }, { storage: { timeout_seconds: 600 } });
      const { jobId } = await post(30);
      await event(jobId, "ResultCommitted");
      const before = runs;
      const { fetch } = globalThis;
      using stack = new DisposableStack();
      stack.defer(() => void Object.assign(globalThis, { fetch }));
      globalThis.fetch = async (url, init) => {
        const isDownload = String(url).startsWith(`${stage.storage.url}/ipfs/`) && honest.status().watch.looking > 0;
        if (isDownload) await never(init.signal);
        return fetch(url, init);
      };
      await hire(FORGER, forging());
      await event(jobId, "ResultContested");
      expect(await verdictOf(honest)).to.equal("withheld");
      expect(runs).to.equal(before);
    });
  });

  describe("on a home PC", () => {
    const AUDITED = { auditRate: 1_000_000, maxReplicas: 2 };
    const limits = { steps: 10n ** 10n, pages: 2n, outputBytes: 64n };
    const post = (terms) =>
      stage.post({
        program: mixer,
        inputs: [{ stdin: mixerInput(LONG_TURNS, 1) }],
        ...stage.provable({ ...VERSION_2, limits, commitTimeout: 3_600, challengeWindow: 60, ...terms }),
      });

    /** Its whole tasks end only once they are released. */
    async function hireHomePc() {
      const { promise, resolve: release } = Promise.withResolvers<void>();
      const home = { runs: 0, release };
      const execute = (run) => async (task, signal) => {
        if (task.spare) return run(task, signal);
        home.runs++;
        await Promise.race([promise, never(signal)]);
        return run(task, signal);
      };
      await hire(HONEST, { execute }, { work: { claim: "after" } });
      return home;
    }
    const claimed = (jobId: JobId) => when("it claims", async () => (await honestStatus(jobId)) === "claimed");

    it("claims a replica before it computes", async () => {
      await hireHomePc();
      await claimed((await post(TWO_REPLICAS)).jobId);
    });

    it("claims an audit before it computes", async () => {
      await hire(FORGER, forging());
      const { jobId } = await post(AUDITED);
      await event(jobId, "ResultCommitted");
      await hireHomePc();
      await claimed(jobId);
    });

    it("claims the audit of a batch that it is computing, keeps its run, and challenges the forger", async () => {
      const home = await hireHomePc();
      const { jobId } = await post(AUDITED);
      await when("it computes", () => home.runs > 0);
      expect(await eventsOf(stage, jobId)).to.not.include("BatchClaimed");
      await hire(FORGER, forging());
      await claimed(jobId);
      await stage.pass(3 * FILL_SECONDS);
      home.release();
      await event(jobId, "ResultContested");
      expect(home.runs).to.equal(1);
    });
  });

  describe("as a watcher", () => {
    const hireWatcher = (watch) => hire(HONEST, {}, { watch: { enabled: true, ...watch } }, false);
    const post = (turns: number, steps: bigint) =>
      stage.post({
        program: mixer,
        inputs: [{ stdin: mixerInput(turns, 1) }],
        ...stage.provable({ ...VERSION_2, limits: { steps, pages: 2n, outputBytes: 64n }, challengeWindow: 600 }),
      });

    it("verifies a long result that fits its window at the measured speed", async () => {
      // The window is too short for these steps at 10^8 a second.
      const steps = 6n * 10n ** 10n;
      await hire(FORGER, forging(steps));
      await hireWatcher({ share: 1 });
      await event((await post(LONG_TURNS, steps)).jobId, "ResultContested");
    });

    it("is not put off by inflated steps, and skips only what a slice shows to be too long", async () => {
      const steps = 10n ** 12n;
      await hire(FORGER, forging(steps));
      const watcher = await hireWatcher({ share: 1, max_batch_seconds: 10 });
      await post(-1, steps);
      expect(await verdictOf(watcher)).to.equal("skipped");
      expect(watcher.status().watch.stepsPerSecond).to.be.above(0);
      await event((await post(1, steps)).jobId, "ResultContested");
    });

    it("follows the run account of a watched requester, but no account that only claims to be one", async () => {
      const client = await createClient({ rpc: stage.node.url, deployment: stage.deployment, signer: stage.wallet(5) });
      await using stack = new AsyncDisposableStack();
      stack.defer(() => client.close());
      async function postSegment(id: JobId, account) {
        await writeRecord({ client, id }, { account, maxUnconfirmed: 32, cancelled: false });
        const continues = { run: id, links: "links" };
        return stage.post({ inputs: primesUpTo(1000), continues, ...stage.provable({ challengeWindow: 600 }) });
      }
      await hire(FORGER, forging());
      const watcher = await hireWatcher({ share: 0, requesters: [client.address] });
      await postSegment(word(1), stage.wallet(6).address);
      await when("it passes the result over", () => watcher.status().watch.passed > 0);
      expect(lines.join()).to.not.contain("watching the account of a long run");
      await event((await postSegment(word(2), stage.requester.address)).jobId, "ResultContested");
    });
  });
});
