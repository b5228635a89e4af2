import type { Reference } from "../batch.ts";
import { loseToFriend } from "../challenges.ts";
import { Duel } from "../duel.ts";
import { paid } from "../runs.ts";
import { minus, type Profit } from "../wealth.ts";
import { type Attempt, type Played, together } from "./attempt.ts";

/** What may be tried with slots and audits of batches that are judged by proofs. */
export const BATCHES: readonly Attempt[] = [
  {
    name: "Get a result for free by having the requester's worker contradict it",
    because: "The honest worker challenges the wrong result",
    play: ({ pair: job }) =>
      together(job, { own: ["requester", "second", "straw"], others: ["worker"] }, async () => {
        const { honest, lazy } = job.work;
        await job.commit("worker", honest);
        await job.commit("second", lazy, { slot: 1 });
        await job.reveal("worker", honest);
        await job.reveal("second", lazy, { slot: 1 });
        const duel = new Duel(job, "worker", { slot: 1 });
        await duel.challenge();
        await loseToFriend(job, "second", { slot: 1 });
        await duel.collect("worker");
        await job.settle("stranger");
      }),
  },
  {
    name: "Let a claim expire, to keep the other worker from revealing",
    because: "Others can fill the slot, and no worker is slashed for waiting",
    play: ({ pair: job }) =>
      heldBack(job, async () => {
        await job.claim("second", 1);
        await job.stage.travel(job.spec.commitTimeout + 1);
      }),
  },
  {
    name: "Claim and release repeatedly, to keep the other worker from revealing",
    because: "A released slot extends deadlines only by the time that it was held",
    play: ({ pair: job }) =>
      heldBack(job, async () => {
        await job.claim("second", 1);
        await job.release("second", 1);
      }),
  },
  {
    name: "Copy the result in an audit",
    because: "Nothing is revealed while the audit slot is open",
    refusal: "SlotOutOfRange",
    play: ({ drawn: job }, refused) =>
      together(job, { own: ["second"], others: ["worker"] }, async () => {
        const { honest } = job.work;
        await job.commit("worker", honest);
        if (!(await job.isDrawn())) throw new Error("not drawn");
        await job.passFilling();
        await job.open("worker", honest);
        await refused(() => job.commit("second", honest, { slot: 1 }));
        await job.settle("worker");
      }),
  },
  {
    name: "Wait for the seed to expire, to get an accomplice a paid audit (relative to honest work)",
    because: "A batch whose seed has expired is not audited",
    refusal: "SlotOutOfRange",
    play: ({ proofs: job }, refused) =>
      beyond(
        job,
        together(job, { own: ["worker", "second"], others: [] }, async () => {
          const { honest } = job.work;
          await job.commit("worker", honest);
          await job.passSeeds();
          await refused(() => job.commit("second", honest, { slot: 1 }));
          await job.open("worker", honest);
          await job.settle("worker");
        }),
      ),
  },
  {
    name: "Hold a batch while its price rises, then release it to an accomplice (relative to honest work)",
    because: "The price does not rise while a batch is held",
    play: ({ ramp: job }) =>
      beyond(
        job,
        together(job, { own: ["worker", "second"], others: [] }, async () => {
          await job.claim("worker");
          await job.stage.travel(job.spec.commitTimeout - 5);
          await job.release("worker");
          await job.commit("second", job.work.honest, { turn: 1 });
          await job.reveal("second", job.work.honest);
          await job.settle("second");
        }),
      ),
  },
  {
    name: "Front-run a worker's reveal with a false output location",
    because: "The worker announces the correct location",
    play: ({ proofs: job }) =>
      together(job, { own: ["requester", "watcher"], others: ["worker"] }, async () => {
        const { honest } = job.work;
        await job.commit("worker", honest);
        await job.reveal("watcher", honest, {}, "nowhere");
        await job.stage.send("worker", job.stage.market, "announce", [job.id, 0, 0, "here"]);
        await job.settle("stranger");
      }),
  },
  {
    name: "Hold a batch until its resolver is disabled",
    because: "Work without a resolver is neither penalised nor paid",
    play: ({ proofs: job }) =>
      together(job, { own: ["second"], others: ["requester"] }, async () => {
        await job.claim("second");
        await job.stage.voidResolver();
        await job.stage.travel(job.spec.commitTimeout + 1);
        await job.stage.send("stranger", job.stage.market, "expire", [job.argument, 0, 0]);
        await job.close();
      }),
  },
  {
    name: "Disable a resolver during a correct result's challenge window",
    because: "Work that has started is resolved and paid as usual",
    play: ({ proofs: job }) =>
      together(job, { own: ["requester"], others: ["worker"] }, async () => {
        await job.commit("worker", job.work.honest);
        await job.reveal("worker", job.work.honest);
        await job.stage.voidResolver();
        await job.settle("stranger");
      }),
  },
  {
    name: "Delay a due payment until the resolver is disabled",
    because: "A payment that was already due is still made",
    play: ({ proofs: job }) =>
      together(job, { own: ["requester"], others: ["worker"] }, async () => {
        await job.commit("worker", job.work.honest);
        await job.reveal("worker", job.work.honest);
        await job.stage.travel(job.spec.challengeWindow + 1);
        await job.stage.voidResolver();
        await job.settle("stranger");
      }),
  },
];

/** The requester's own worker does something about the second slot before somebody else takes it. */
function heldBack(job: Reference, act: () => Promise<void>): Promise<Played> {
  const { honest } = job.work;
  return together(job, { own: ["requester", "second"], others: ["worker", "third"] }, async () => {
    await job.commit("worker", honest);
    await act();
    await job.commit("third", honest, { slot: 1, turn: 1 });
    await job.reveal("worker", honest);
    await job.reveal("third", honest, { slot: 1 });
    await job.settle("stranger");
  });
}

/** What somebody gained more than an honest worker of the same job. */
async function beyond(job: Reference, played: Promise<Played>): Promise<Played> {
  const { own, others } = await played;
  const { worker }: { worker: Profit } = await paid(job, job.work.honest);
  return { own: minus(own, worker), others };
}
