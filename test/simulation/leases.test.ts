import { existsSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { con } from "@conun/sdk";
import { toHex } from "@conun/vm";
import { expect } from "chai";
import { decodeBase64, encodeBase64, Wallet } from "ethers";
import { LEASE_SECONDS, resultMessage, type SignedResult } from "../../sdk/src/mailbox/protocol.ts";
import { readBudgetReason } from "../../sdk/src/status/job-waiting.ts";
import { bundleTree, decodeOutputsBundle } from "../../sdk/src/storage/codec/outputs-bundle.ts";
import { MailboxLink } from "../../worker-node/src/services/leases/mailbox-link.ts";
import { suspendMachine } from "../lib/simulation/power.ts";
import { waitingTask } from "../lib/simulation/waiting-program.ts";
import { until } from "../lib/until.ts";
import { LeaseLab, PUBLIC, WRONG_OUTPUT } from "./lease-lab.ts";
import { nothingHasCrashed } from "./rules.ts";

const tasks = (count: number, seconds: number): number[] => Array(count).fill(seconds);
/** The requester is no simulated process, and would check with the real program. */
const CHECK = { run: async ({ spec }, { region }) => waitingTask(region, spec.limits) };

describe("leases in a trusted lab", function () {
  this.timeout(300_000);
  const lab = new LeaseLab();
  let hasFailed = false;

  before(() => lab.open());
  beforeEach(function () {
    lab.world.note(`SCENARIO ${this.currentTest.title}`);
  });
  afterEach(async function () {
    hasFailed ||= this.currentTest.state === "failed";
    await lab.reset();
  });
  after(async () => {
    await lab.close();
    nothingHasCrashed(lab);
    if (hasFailed) process.stdout.write(`The trace and the logs are in ${lab.world.market.folder}\n`);
    else lab.world.market.remove();
  });

  describe("with two workers", () => {
    beforeEach(() => lab.staff("ada", "bob"));

    it("show tasks as running, and deliver their results, while the chain mines nothing", async () => {
      const run = await lab.post(tasks(8, 6));
      void run.follow();
      await run.started(1);
      await lab.withoutBlocks(async () => {
        await until("all results", () => run.delivered.length === 8);
        expect(run.workersIn("BatchClaimed")).to.deep.equal([]);
        const stages = run.events.flatMap(({ progress }) => (progress ? [[progress.claimed, progress.waiting]] : []));
        expect(stages).to.deep.include([4, 4]);
      });
      await run.expectOnce();
    });

    it("do the same for a job with fraud proofs, compute nothing twice, and leave a named share to the chain", async () => {
      const run = await lab.post(tasks(6, 3), PUBLIC);
      void run.follow({ check: { ...CHECK, wait: true } });
      await run.started(1);
      const named = run.job.results({ final: false, check: { ...CHECK, share: 0.02 } });
      const first = named.next();
      await lab.withoutBlocks(async () => {
        await until("all results", () => run.delivered.length === 6);
        expect(await Promise.race([first, sleep(1_000, "nothing")])).to.equal("nothing");
        expect(run.events.map(({ progress }) => progress?.claimed)).to.include(4);
      });
      expect((await first).value.check).to.be.oneOf(["sampled", "recomputed"]);
      await named.return();
      const stranger = new MailboxLink({ ...run.job, postedBlock: 0 }, Wallet.createRandom());
      const refusal = await stranger.send({ block: 0, held: [], claimers: [], results: [] }).catch((error) => error);
      expect(refusal.code).to.equal("STORAGE_DENIED");
      await run.expectOnce();
      expect([(await run.follow()).checked.recomputed, lab.slices]).to.deep.equal([0, 0]);
    });

    it("ignore streamed results that are forged or malformed", async () => {
      const { market, traffic, workers } = lab.world;
      const run = await lab.post(tasks(5, 4));
      const keys = market.keys.map((key) => new Wallet(key));
      const signed = (batch: number, bundle: Uint8Array, key: Pick<Wallet, "signMessageSync">): SignedResult => {
        const root = toHex(bundleTree(decodeOutputsBundle(bundle)).root);
        const signature = key.signMessageSync(resultMessage(run.job.id, batch, root));
        return { batch, bundle: encodeBase64(bundle), signature };
      };
      let ofFirstBatch: Uint8Array;
      const forge = (result: SignedResult, operator: Wallet): SignedResult => {
        const bundle = decodeBase64(result.bundle);
        ofFirstBatch ??= bundle;
        const forgeries = [
          () => signed(0, bundle, Wallet.createRandom()),
          () => ({ ...result, bundle: result.bundle.slice(0, 40) }),
          () => signed(2, bundle.with(-1, bundle.at(-1) ^ 1), operator),
          () => signed(3, bundle, operator),
          () => signed(4, ofFirstBatch, operator),
        ];
        return forgeries[result.batch]();
      };
      traffic.mailbox.rewrite = (message, worker) => {
        const operator = keys.find(({ address }) => address === workers.get(worker).operator);
        return { ...message, results: message.results.map((result) => forge(result, operator)) };
      };
      void run.follow();
      await run.started(1);
      await lab.withoutBlocks(async () => {
        await until("all results are streamed", () => run.workersIn("ResultStreamed").length === 5);
        await sleep(1_000);
        expect(run.delivered.map(({ index }) => index)).to.deep.equal([3]);
      });
      await run.expectOnce();
    });

    it("share transactions while the job goes on, and record the last results at once", async () => {
      const run = await lab.post(tasks(32, 2));
      void run.follow();
      await until("all results", () => run.delivered.length === 32);
      await sleep(6_000);
      expect(run.workersIn("ResultCommitted")).to.have.length(32);
      await run.expectOnce();
      const claims = (await run.job.state()).timeline.filter(({ name }) => name === "BatchClaimed");
      const groups = [...Map.groupBy(claims, ({ log }) => log.transactionHash).values()];
      expect(groups).to.have.length.at.most(10);
      const last = groups.filter((group) => group.some(({ batch }) => batch >= 26n)).flat();
      expect(Math.min(...last.map(({ batch }) => Number(batch))), "the oldest in the last groups").to.be.above(12);
    });

    it("record the results of a worker that takes no further tasks", async () => {
      const run = await lab.post(tasks(32, 2));
      void run.follow();
      await until("twelve results", () => run.delivered.length >= 12);
      const { mailbox } = lab.world.traffic;
      mailbox.rewrite = (message) => ({ ...message, request: message.request && { ...message.request, count: 0 } });
      await sleep(10_000);
      expect(run.workersIn("ResultCommitted")).to.have.length(run.delivered.length);
      mailbox.rewrite = undefined;
      await run.expectOnce();
    });

    it("stay open after a reading that only asks for backups", async () => {
      const run = await lab.post(tasks(2, 2));
      await Array.fromAsync(run.job.results({ final: false, check: { ...CHECK, backup: true } }));
      await sleep(3_000);
      expect(run.workersIn("JobClosed")).to.deep.equal([]);
      await run.expectOnce();
    });

    it("give a second user a fair share", async () => {
      const first = await lab.post(tasks(16, 6));
      await first.started(4);
      const second = await lab.post(tasks(2, 6), {}, "ben");
      await second.started(2);
      expect(first.starts).to.have.length.within(4, 12);
      await Promise.all([first.expectOnce(), second.expectOnce()]);
    });

    it("never cover more batches than the budget does", async () => {
      // A batch reserves 4 CON, and costs about 0.12.
      const run = await lab.post(tasks(4, 4), { budget: con("9.9"), price: { taskFee: 0n, stepPrice: con("0.01") } });
      let most = 0;
      void run.follow();
      await until("all tasks have started", () => {
        most = Math.max(most, run.workersIn("LeaseGranted").length - run.workersIn("ResultStreamed").length);
        return run.starts.length >= 4;
      });
      await run.expectOnce();
      expect(most).to.equal(2);
    });

    it("do not blame the budget for a batch that has just been claimed", async () => {
      const run = await lab.post([4], { budget: con("4.9"), price: { taskFee: 0n, stepPrice: con("0.01") } });
      const earlier = await run.job.state();
      await until("the claim", () => run.workersIn("BatchClaimed").length === 1);
      expect(await readBudgetReason(run.job.client, earlier, undefined)).to.equal(undefined);
      await run.expectOnce();
    });

    it("let running tasks finish and be paid after `job cancel`, although the service has just restarted", async () => {
      const run = await lab.post(tasks(8, 25));
      await run.started(4);
      await lab.withoutStorage(0);
      expect(await lab.world.users.get("ann").conun("job", "cancel", run.job.id, "--yes").ended).to.equal(0);
      await until("the payments", () => run.workersIn("AssignmentPaid").length === 4);
      await run.expectPaidOnce({ tasks: 4 });
      expect(run.starts).to.have.length(4);
    });

    it("end running tasks after `job cancel --now`", async () => {
      const run = await lab.post(tasks(8, 60));
      await run.started(4);
      expect(await lab.world.users.get("ann").conun("job", "cancel", run.job.id, "--now", "--yes").ended).to.equal(0);
      await until("idle machines", () => lab.running("ada") + lab.running("bob") === 0);
      expect([run.workersIn("ResultStreamed"), run.workersIn("BatchClaimed")]).to.deep.equal([[], []]);
      expect(run.starts).to.have.length(4);
    });

    it("become claims before the posting deadline", async () => {
      const run = await lab.post(tasks(4, 25), { timeouts: { match: 900, execute: 7200 } });
      await run.started(4);
      expect(run.workersIn("LeaseGranted")).to.have.length(4);
      await lab.world.market.request("evm_increaseTime", 500);
      await until("the claims", () => run.workersIn("BatchClaimed").length === 4);
      expect(run.workersIn("ResultStreamed")).to.deep.equal([]);
      await lab.world.market.request("evm_increaseTime", 500);
      await run.expectOnce();
    });

    it("start no task twice when the service restarts", async () => {
      const run = await lab.post([5, 20, 20, 20, 5, 5]);
      void run.follow();
      await run.started(4);
      await lab.withoutStorage(3);
      await run.expectOnce();
      expect(run.workersIn("LeaseGranted")).to.have.length(6);
    });

    it("become claims while the service stays down", async () => {
      const run = await lab.post([35, 35, 35, 35, 4, 4]);
      void run.follow();
      await run.started(4);
      await lab.withoutStorage(28);
      expect(run.workersIn("BatchClaimed")).to.have.length(4);
      await run.expectOnce();
    });

    it("give way to claims if the service has no mailbox", async () => {
      const error = { code: "STORAGE_NOT_FOUND", message: "There is no such route." };
      lab.world.traffic.intercept = async (_service, kind, send) =>
        kind.includes("/mailbox/") ? Response.json({ error }, { status: 404 }) : send();
      const run = await lab.post(tasks(4, 8));
      // Workers start a batch while its claim is on its way, and may lose that.
      await run.expectOnce({ repeats: 4 });
      expect(run.workersIn("LeaseGranted")).to.deep.equal([]);
    });

    it("move the tasks of a paused worker", async () => {
      const run = await lab.post(tasks(4, 10));
      await run.started(4);
      expect((await lab.worker("bob").run("pause")).code).to.equal(0);
      await run.expectOnce({ repeats: 2 }).finally(() => lab.worker("bob").run("resume"));
      expect(run.workersIn("AssignmentPaid")).to.deep.equal(Array(4).fill("ada"));
      await sleep(15_000);
      expect(run.workersIn("ResultStreamed")).not.to.include("bob");
    });

    it("move at once from a machine that goes to sleep, and are taken and renewed again after it wakes", async () => {
      await lab.staff("bob");
      const first = await lab.post(tasks(2, 25));
      await first.started(2);
      await lab.staff("ada", "bob");
      const wake = await suspendMachine("bob");
      await until("the tasks move", () => first.starts.length === 4, { seconds: LEASE_SECONDS.lapse * 0.6 }).finally(
        wake,
      );
      await first.expectOnce({ repeats: 2 });
      expect(first.workersIn("AssignmentPaid")).to.deep.equal(["ada", "ada"]);
      const second = await lab.post([50, 50, 50]);
      await second.expectOnce();
      expect(second.starts).to.include("bob");
    });
  });

  describe("when a worker dies", () => {
    beforeEach(() => lab.staff("bob"));

    it("move its running tasks while the requester is away", async () => {
      const run = await lab.post(tasks(2, 2), PUBLIC);
      await run.started(2);
      await lab.staff("ada");
      await until("the payments", () => run.workersIn("AssignmentPaid").length === 2);
      await run.expectOnce({ repeats: 2 });
      expect(run.workersIn("BatchClaimed")).to.deep.equal(["ada", "ada"]);
    });

    it("do not deliver again what it has streamed but not claimed", async () => {
      const run = await lab.post([5]);
      void run.follow();
      await lab.killAfterStreaming("bob");
      await until("the streamed result", () => run.delivered.length === 1);
      await lab.staff("ada");
      await run.expectOnce({ repeats: 1 });
      expect(run.workersIn("BatchClaimed")).to.deep.equal(["ada"]);
    });

    it("replace its streamed result if it commits another, and name it", async () => {
      lab.isMiscomputing = true;
      const run = await lab.post([5]);
      void run.follow();
      await lab.killAfterStreaming("bob");
      lab.isMiscomputing = false;
      await lab.staff("bob");
      const [verdict] = (await run.follow()).verdicts;
      expect(run.delivered.map((result) => result.text())).to.deep.equal([WRONG_OUTPUT, ...run.expected]);
      expect(run.events.filter(({ type }) => type === "replaced")).to.have.length(1);
      expect(verdict.outcome).to.equal("corrected");
      expect(verdict.message).to.include(lab.worker("bob").owner).and.include("committed a different one");
      await run.expectPaidOnce();
    });

    for (const wrong of ["streamed", "committed"]) {
      it(`let a repeated \`job get\` decide between two results, of which the ${wrong} one is wrong`, async () => {
        const ann = lab.world.users.get("ann");
        const file = ann.path(`${wrong}/0.out`);
        lab.isMiscomputing = wrong === "streamed";
        const run = await lab.post([5], PUBLIC);
        const get = () => ann.conun("job", "get", run.job.id, "--out", dirname(file), "--max-coins", "0");
        const first = get();
        await lab.killAfterStreaming("bob");
        await until("the streamed result", () => existsSync(file));
        await first.end("SIGKILL");
        // Otherwise the mailbox would show the first result again.
        await lab.withoutStorage(0);
        lab.isMiscomputing = wrong === "committed";
        await lab.staff("bob");
        const second = get();
        expect(await second.ended, second.log).to.equal(0);
        expect([readFileSync(file, "utf8")]).to.deep.equal(run.expected);
      });
    }

    it("do not deliver again what it has committed but not revealed", async () => {
      const run = await lab.post([5]);
      void run.follow();
      await run.started(1);
      await lab.withoutBlocks(async () => {
        await until(
          "its transaction",
          async () => Number((await lab.world.market.request("txpool_status")).pending) > 0,
        );
        await lab.worker("bob").kill();
      });
      await lab.staff("ada");
      await run.expectOnce({ repeats: 1, backupJobs: 1 });
      expect(run.workersIn("BatchClaimed")).to.deep.equal(["bob"]);
      expect(
        run.events.findIndex(({ progress }) => progress?.closed),
        "closed before the backup",
      ).to.be.within(
        0,
        run.events.findIndex(({ type }) => type === "checking"),
      );
    });
  });

  describe("beside other machines", () => {
    /** The slow worker has the first two tasks. */
    async function postBesideSlowWorker(seconds: readonly number[]) {
      await lab.staff("slow");
      // With a higher limit, that worker would first time a whole task.
      const run = await lab.post(seconds, { limits: { steps: 6n * 10n ** 10n, outputBytes: 4096 } });
      await run.started(2);
      await lab.staff("slow", "ada");
      return run;
    }

    it("repeat a slow worker's tasks at the end, and stop its copies", async () => {
      const run = await postBesideSlowWorker([8, 8, 4, 4]);
      await run.expectOnce({ repeats: 2 });
      expect(run.workersIn("AssignmentPaid")).to.deep.equal(Array(4).fill("ada"));
      expect([lab.running("slow"), run.workersIn("ResultStreamed").includes("slow")]).to.deep.equal([0, false]);
    });

    it("drop a repeat for another user's job", async () => {
      const first = await postBesideSlowWorker([18, 18, 4, 4]);
      await first.started(6);
      const second = await lab.post(tasks(2, 4), {}, "ben");
      await second.started(2);
      expect(first.workersIn("ResultStreamed")).to.have.length(2);
      await Promise.all([first.expectOnce({ repeats: 2 }), second.expectOnce()]);
    });

    it("let a worker get past the tasks that fail on it, and leave those to another", async () => {
      await lab.staff("bob");
      lab.fatalTasks = [0, 1];
      const run = await lab.post(tasks(3, 4));
      await until("the other task's result", () => run.workersIn("ResultStreamed").length === 1);
      await until("both are handed back", () => run.workersIn("AssignmentReleased").length === 2);
      lab.fatalTasks = [];
      await lab.staff("bob", "ada");
      await run.expectOnce({ repeats: 2 });
    });

    it("share a job with a worker that only claims", async () => {
      await lab.staff("ada", "old");
      const run = await lab.post(tasks(8, 8));
      await run.expectOnce({ repeats: 6 });
      expect(run.workersIn("LeaseGranted")).to.include("ada").and.not.include("old");
      expect(run.workersIn("AssignmentPaid")).to.include.members(["ada", "old"]);
    });

    // Last, because it leaves a dispute behind.
    it("deliver a result before its audit, which then has a wrong one corrected and its member named", async () => {
      await lab.staff("ada", "bob");
      lab.isMiscomputing = true;
      const run = await lab.post([8], { ...PUBLIC, auditRate: 1 });
      void run.follow({ check: CHECK, challenge: false });
      await run.started(1);
      lab.isMiscomputing = false;
      await until("a complete job", () => run.events.some(({ type }) => type === "complete"));
      expect(run.workersIn("ResultCommitted")).to.have.length(1);
      await until("the correction", () => run.delivered.length === 2);
      expect(run.delivered.map((result) => result.text())).to.deep.equal([WRONG_OUTPUT, ...run.expected]);
      // If the auditor reveals first, its result contradicts the streamed one before the chain has that.
      const named = () =>
        run.events
          .map(({ type, results, verdict }) => (type === "wrong" ? results[0].owner : verdict?.liars[0]))
          .find(Boolean);
      await until("the warning", named);
      expect(named()).to.equal(lab.worker(run.starts[0]).owner);
      await until("the auditor's challenge", () => run.workersIn("ResultContested").length > 0);
    });
  });
});
