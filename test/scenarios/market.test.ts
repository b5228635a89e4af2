import { con, getBalance } from "@conun/sdk";
import { expect } from "chai";
import { earnedOf, priceOf, spentOn, termsOf } from "../lib/bill.ts";
import { eventsOf, post, whenEvents } from "../lib/market.ts";
import { args, mixed, mixerInput, picky, readMixed, TURNS_A_SECOND } from "../lib/programs.ts";
import { describeScenarios, settleExactly, stakeLost } from "../lib/scenario.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";
import type { WorkerProcess } from "../lib/worker.ts";

useSimulation();

/** Every slot finds its worker: nobody waits for the time to fill, however busy the machine is. */
const FILLED = { fillTimeout: 600 };

describeScenarios(
  "two honest workers",
  con("1000"),
  (stage) => {
    let workers: WorkerProcess[];

    before(async () => {
      const config = { accept: ["without_spare = true"] };
      workers = await stage().market.staff({ name: "ada", config }, { name: "grace", config });
    });

    it("a job goes round: both are paid the same, to the step, and the rest of the budget comes back", async () => {
      const { requester } = stage();
      const terms = await termsOf(stage());
      const values = Array.from({ length: 12 }, (_, i) => i + 1);
      const before = await requester.balance();
      const inputs = values.map((value) => mixerInput(1000 * value, value));
      const job = await post(requester, inputs, { batchSize: 3, replicas: 2, retries: 0 });
      const results = await job.gather({ timeouts: { total: 240 } });
      expect(results.map(({ output }) => readMixed(output))).to.deep.equal(
        values.map((value) => mixed(1000 * value, value)),
      );
      const { spent, refunded } = await settleExactly(requester, job);
      expect(await requester.balance()).to.equal(before - spent);

      const paid = await eventsOf(job, "AssignmentPaid");
      let owed = 0n;
      for (let batch = 0n; batch < 4n; batch++) {
        const steps = results.filter((result) => result.batch === batch).reduce((sum, { steps }) => sum + steps, 0n);
        const price = priceOf(job.spec, 3, steps);
        const earned = paid.filter((event) => event.batch === batch).map((event) => event.earned);
        expect(earned).to.deep.equal([earnedOf(price, terms), earnedOf(price, terms)]);
        owed += spentOn(price, 2, terms);
      }
      expect([spent, refunded]).to.deep.equal([owed, con("100") - owed]);
      for (const worker of workers) {
        const earned = paid
          .filter(({ owner }) => owner === worker.owner)
          .reduce((sum, event) => sum + event.earned, 0n);
        expect(await getBalance(requester.client, { address: worker.owner })).to.equal(earned);
        expect(await stakeLost(requester, worker)).to.equal(0n);
      }
    });

    it("a pipeline goes on where it was stopped; what failed stops only what needs it", async () => {
      const { requester } = stage();
      const inputs = () => ["1\n", "x", "3\n", "4\n", "5\n"];
      const votes = { resolver: "votes", replicas: 2, retries: 0 } as const;
      const steps = [
        { program: picky, ...votes },
        { program: picky, group: 2, ...votes },
        { program: args, group: 9, ...votes },
      ];
      const stop = new AbortController();
      const options = { budget: con("100"), key: "three steps" };
      const before = await requester.balance();
      let caught: unknown;
      const onProgress = ({ step }: { step: number }) => step === 1 && stop.abort(new Error("enough"));
      await requester
        .runPipeline(inputs, steps, { ...options, signal: stop.signal, onProgress })
        .catch((error: unknown) => {
          caught = error;
        });
      expect(caught).to.be.instanceOf(Error);
      const begun = (await requester.pipelineJobs(steps, options)).map(([job]) => job?.id);
      expect(begun[2]).to.equal(undefined);
      const stages = await requester.runPipeline(inputs, steps, options);
      expect(stages.slice(0, 2).map(({ job }) => job.id)).to.deep.equal(begun.slice(0, 2));
      expect(stages.map(({ leftOut }) => leftOut)).to.deep.equal([0, 2, 0]);
      const outputs = (await stages[1]?.job.gather())?.map((result) => result.text());
      expect(outputs).to.deep.equal(["3\n4\n", "5\n"]);
      expect(Number(stages[2]?.job.spec.taskCount)).to.equal(1);
      expect(await requester.balance()).to.equal(before - stages.reduce((sum, { spent }) => sum + spent, 0n));
      const failing = requester.runPipeline(() => ["x"], steps, { ...options, key: "nothing left" });
      expect(await failing.catch(({ code }) => code)).to.equal("PIPELINE_STOPPED");
    });

    it("a pipeline forks and joins; a step for which nothing is left stops only those that need it", async () => {
      const { requester } = stage();
      const votes = { resolver: "votes", replicas: 2, retries: 0 } as const;
      const inputs = () => ["1\n", "2\n", "3\n"];
      const steps = [
        { program: picky, ...votes },
        { program: picky, group: 2, ...votes },
        { program: args, from: [0], ...votes },
        { program: picky, from: [1, 0], group: 9, ...votes },
      ];
      const running = new Set<number>();
      let together = 0;
      const stages = await requester.runPipeline(inputs, steps, {
        ...{ budget: con("100"), key: "a fork" },
        onProgress: ({ step }) => {
          running.add(step);
          together = Math.max(together, running.size);
        },
        onStage: (step) => running.delete(step),
      });
      expect(together, "steps that do not need one another").to.equal(2);
      expect(stages.map(({ job }) => Number(job.spec.taskCount))).to.deep.equal([3, 2, 3, 1]);
      expect((await stages[3]?.job.gather())?.map((result) => result.text())).to.deep.equal(["1\n2\n3\n1\n2\n3\n"]);

      const over: number[] = [];
      const broken = [
        { program: picky, ...votes },
        { program: picky, ...votes, from: [], limits: { steps: 1n } },
        { program: picky, ...votes, from: [1] },
        { program: picky, ...votes, from: [0] },
      ];
      const options = { budget: con("100"), key: "half of it", onStage: (step: number) => over.push(step) };
      expect(await requester.runPipeline(inputs, broken, options).catch(({ code }) => code)).to.equal(
        "PIPELINE_STOPPED",
      );
      expect(over.sort()).to.deep.equal([0, 1, 3]);
      const before = (await requester.pipelineJobs(broken, options)).map(([job]) => job?.id);
      const mended = broken.map((step, place) => (place === 1 ? { ...step, limits: { steps: 1_000_000n } } : step));
      const whole = (await requester.runPipeline(inputs, mended, options)).map(({ job }) => job.id);
      expect([0, 1, 2, 3].filter((step) => whole[step] === before[step])).to.deep.equal([0, 3]);
    });

    it("a trap and running out of steps are results, and are paid", async () => {
      const { requester } = stage();
      const terms = await termsOf(stage());
      const inputs = [mixerInput(0, 1), mixerInput(-1, 2), mixerInput(500, 3)];
      const limits = { steps: 10_000_000n, memoryBytes: 2 ** 17, outputBytes: 64 };
      const job = await post(requester, inputs, { batchSize: 3, replicas: 2, retries: 0, limits });
      const results = await job.gather({ timeouts: { total: 240 } });
      const [trapped, endless, halted] = results;
      expect(trapped).to.include({ kind: "trapped", trap: "unreachable" });
      expect(endless).to.include({ kind: "trapped", trap: "outOfSteps" });
      expect(halted).to.include({ kind: "halted", code: 0 });
      const price = priceOf(
        job.spec,
        3,
        results.reduce((sum, { steps }) => sum + steps, 0n),
      );
      expect(Number(price)).to.be.greaterThan(Number(priceOf(job.spec, 3, (limits.steps * 9n) / 10n)));
      const paid = await eventsOf(job, "AssignmentPaid");
      expect(paid.map(({ earned }) => earned)).to.deep.equal([earnedOf(price, terms), earnedOf(price, terms)]);
      await settleExactly(requester, job);
    });

    it("a cancelled job gives back what was not begun at once, and the rest when that is settled", async () => {
      const { requester } = stage();
      const before = await requester.balance();
      const slow = Array.from({ length: 40 }, (_, i) => mixerInput(TURNS_A_SECOND, i));
      const job = await post(requester, slow, { batchSize: 1, replicas: 2, retries: 0 });
      await whenEvents(job, "BatchClaimed");
      const { refunded, running } = await job.cancel();
      const begun = (await job.state()).batches.size;
      expect(begun).to.be.within(1, 39);
      expect(running).to.be.at.most(begun);
      expect(await requester.balance()).to.equal(before - con("100") + refunded);
      expect(refunded > 0n, "something came back at once").to.equal(true);

      const { spent } = await settleExactly(requester, job);
      expect(await requester.balance()).to.equal(before - spent);
      const state = await job.state();
      expect(state.batches.size, "nothing was begun after it was cancelled").to.equal(begun);
      expect([...state.batches.values()].reduce((sum, { paid = 0n }) => sum + paid, 0n)).to.equal(spent);
    });
  },
  { chain: FILLED },
);
