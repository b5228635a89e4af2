// One story, in order: the tests that only read come before those that start the workers.
import { appendFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Conun } from "@conun/sdk/node";
import { expect } from "chai";
import type { Anvil } from "../lib/anvil.ts";
import { followed } from "../lib/long-runs.ts";
import { readMixed } from "../lib/programs.ts";
import { until } from "../lib/until.ts";
import { type BusyMarketFacts, COPY_BYTES, MAP_REUSED, RUN_INTERRUPTED, UNPAID_WINDOW } from "./data/busy-market.ts";
import { RELAY } from "./data/market.ts";
import { fixturesWith } from "./lib/fixtures.ts";
import { Recorded } from "./lib/recorded.ts";

/** A node's pay is held back for 14 to 15 days. */
const DAYS_LATER = 16;

for (const fixture of fixturesWith<BusyMarketFacts>("market")) {
  describe(`the results, files, logs, long run and public fleet that ${fixture.commit} left`, function () {
    this.timeout(600_000);
    const recorded = new Recorded(fixture);
    const { account, fleet, jobs, operator, run } = recorded.facts;
    const reused = join(recorded.folder, "requester", "reused");
    let conun: Conun;
    let chain: Anvil;

    const requester = async (...args) => {
      const { code, said, log } = await recorded.run("conun", args, "requester");
      expect(code, log).to.equal(0);
      return said;
    };
    const postedJobs = async () =>
      (await Array.fromAsync(conun.jobs({ requester: account }))).map(({ jobId }) => jobId);
    const countsIn = (tasks) => tasks.map((task) => Number(readFileSync(join(reused, `${task}.out`), "utf8")));
    const statementWhen = (what, holds) =>
      until(what, async () => {
        // The port limits the rate of requests.
        await sleep(1000);
        const statement = await (await fetch(`${fleet.url}/fleet/nodes/${fleet.node}`)).json();
        return holds(statement) && statement;
      });

    const resultOf = async (name) =>
      (await Array.fromAsync((await conun.attach(jobs[name])).results({ stream: true, check: false })))[0];

    before(async () => {
      ({ chain, conun } = await recorded.resume(RELAY));
    });
    after(() => recorded.close());
    afterEach(function () {
      if (this.currentTest?.state === "failed") process.stderr.write(`${recorded.logs}\n`);
    });

    it("the results folder is reused without a transaction", async () => {
      const transactions = () => conun.client.provider.getTransactionCount(account);
      const before = await transactions();
      await requester(...MAP_REUSED);
      expect(await transactions()).to.equal(before);
      expect(countsIn([0, 1, 2])).to.deep.equal([4, 168, 9592]);
    });

    it("the stored output file is read", async () => {
      const { stored } = await resultOf("largeCopy");
      const expected = Buffer.alloc(COPY_BYTES);
      expected.write("largeCopy\n");
      const copy = Buffer.concat(await Array.fromAsync(stored.read(stored.files.get("copy"))));
      expect(copy.equals(expected)).to.equal(true);
    });

    it("the logs of a public and of a private job are read", async () => {
      for (const name of ["largeCopy", "privateCopy"]) {
        const [line, end] = await Array.fromAsync((await conun.attach(jobs[name])).logs());
        expect(line).to.include({ kind: "line", task: 0, text: name });
        expect(end).to.include({ kind: "end", task: 0 });
      }
    });

    it("storage lists the files that each job holds, and remembers the worker's last heartbeat", async () => {
      const ask = async (path) => (await fetch(`${recorded.facts.storage}/v0/${path}`)).json();
      const held = await ask(`holds?owner=${account.toLowerCase()}`);
      expect(held.jobs.map(({ job }) => job)).to.include.members([jobs.largeCopy, jobs.privateCopy, jobs.waitingCopy]);
      const { workers } = await ask(`heartbeats?operators=${operator}`);
      expect(workers).to.have.all.keys(operator.toLowerCase());
    });

    it("the node shows its last statement while its coordinator is down", async () => {
      const { code, said, log } = await recorded.run("conun-worker", ["earnings"], "node");
      expect(code, log).to.equal(0);
      expect(said.fleets).to.have.length(1);
      expect(said.fleets[0]).to.include({ address: fleet.node });
      expect(JSON.stringify(said.fleets[0])).to.include(`"earned":"${fleet.statement.earned}"`);
    });

    it("the long run goes on from where it was, and a second owner confirms every segment", async () => {
      const longRun = await (await conun.attach(jobs.long)).longRun();
      const { segments, confirmed } = run;
      expect(await longRun.state()).to.include({ status: "running", segments, confirmed });
      const coordinator = recorded.start("conun-worker", ["start"], "worker", DAYS_LATER);
      const second = recorded.start("conun-worker", ["start"], "second");
      await Promise.all([coordinator.line(), second.line()]);

      const state = await followed(longRun);
      expect(state).to.deep.include({ status: "finished", confirmed: state.segments, distrusted: [] });
      expect(state.segments).to.be.above(segments);
      expect(readMixed((await longRun.result(0)).output)).to.equal(run.output);
    });

    it("the pool's member runs the waiting container job on its stored input file", async () => {
      expect((await resultOf("waitingCopy")).text()).to.equal("waitingCopy\n");
    });

    it("the interrupted command resumes its job", async () => {
      const before = await postedJobs();
      expect(await requester(...RUN_INTERRUPTED)).to.include({ jobId: jobs.interrupted });
      expect(await postedJobs()).to.have.members(before);
      expect(Number((await resultOf("interrupted")).text())).to.equal(303);
    });

    it("the results folder gains a new input for the price of that task alone", async () => {
      appendFileSync(`${reused}.txt`, "3000\n");
      const { jobId } = await requester(...MAP_REUSED);
      expect(Number((await conun.attach(jobId)).spec.taskCount)).to.equal(1);
      expect(countsIn([0, 1, 2, 3])).to.deep.equal([4, 168, 9592, 430]);
    });

    it("the coordinator pays what it held back, and nothing twice", async () => {
      const { earned, heldBack, paid, pending } = fleet.statement;
      for (const amount of [heldBack, paid, pending]) expect(amount, "the recording has each kind").not.to.equal("0");
      const statement = await statementWhen("the node is paid", (now) => now.paid !== paid);
      expect(statement).to.include({ earned, paid: earned, heldBack: "0", due: "0", pending });
      expect(await conun.balance(fleet.node)).to.equal(BigInt(earned));
    });

    it("the coordinator credits the batch that the market had not paid yet", async () => {
      await chain.request("evm_increaseTime", UNPAID_WINDOW);
      await (await conun.attach(jobs.unpaid)).settle();
      const { earned } = await statementWhen("the batch is credited", ({ pending }) => pending === "0");
      expect(BigInt(earned)).to.equal(BigInt(fleet.statement.earned) + BigInt(fleet.statement.pending));
    });
  });
}
