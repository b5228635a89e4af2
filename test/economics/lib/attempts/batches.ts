import type { Reference } from "../batch.ts";
import { loseToFriend } from "../challenges.ts";
import { Duel } from "../duel.ts";
import { paid } from "../runs.ts";
import { minus, type Profit } from "../wealth.ts";
import { type Attempt, type Played, together } from "./attempt.ts";

/** What may be tried with slots and audits of batches that are judged by proofs. */
export const BATCHES: readonly Attempt[] = [
  {
    name: "a result for nothing: the requester's worker says something else",
    because: "the other worker's software challenges it",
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
    name: "a claim that lapses, to keep the other worker from revealing",
    because: "others can fill the slot, and nobody is refuted for having waited",
    play: ({ pair: job }) =>
      heldBack(job, async () => {
        await job.claim("second", 1);
        await job.stage.travel(job.spec.commitTimeout + 1);
      }),
  },
  {
    name: "coming and leaving, to keep the other worker from revealing",
    because: "a slot that is given back extends nothing but by the time that it was held",
    play: ({ pair: job }) =>
      heldBack(job, async () => {
        await job.claim("second", 1);
        await job.release("second", 1);
      }),
  },
  {
    name: "an audit whose result is copied",
    because: "nothing is shown while the audit can be taken",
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
    name: "waiting until the seed is gone, for an audit that a friend is paid for; beyond honest work",
    because: "a batch whose seed is gone is spared",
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
    name: "a batch held and given back to a friend, to run its price up; beyond honest work",
    because: "a price rests while a batch is held",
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
    name: "a worker's reveal, sent first with a place where no outputs are",
    because: "the worker says where they are",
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
    name: "a batch held until its resolver is disabled",
    because: "nobody is penalised for what nobody judges, nor paid",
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
    name: "a resolver that is disabled while a right result waits in its window",
    because: "what was begun is judged and paid as ever",
    play: ({ proofs: job }) =>
      together(job, { own: ["requester"], others: ["worker"] }, async () => {
        await job.commit("worker", job.work.honest);
        await job.reveal("worker", job.work.honest);
        await job.stage.voidResolver();
        await job.settle("stranger");
      }),
  },
  {
    name: "pay that was due, held back until the resolver is disabled",
    because: "what could have been paid before still is",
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
