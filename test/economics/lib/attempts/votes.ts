import type { Reference } from "../batch.ts";
import type { Role } from "../stage.ts";
import type { Result } from "../work.ts";
import { type Attempt, costOf, type Played, together } from "./attempt.ts";
import { areOutputsOut } from "./outputs.ts";

/** What may be tried where results are judged by votes. */
export const VOTES: readonly Attempt[] = [
  {
    name: "Submit a wrong result, and have an accomplice break the tie after seeing the results",
    because: "No worker can join after the first reveal",
    refusal: "FillIsOver",
    spoilsVote: true,
    play: ({ votes: job }, refused) =>
      together(job, { own: ["second", "third"], others: ["worker"] }, async () => {
        const { honest, greedy } = job.work;
        await job.commit("worker", honest);
        await job.commit("second", greedy, { slot: 1 });
        await job.passFilling();
        await job.reveal("worker", honest);
        await refused(() => job.commit("third", greedy, { slot: 2 }));
        await job.reveal("second", greedy, { slot: 1 });
        await job.settle("stranger");
      }),
  },
  {
    name: "Copy the more expensive of two results",
    because: "No worker can join after the first reveal",
    refusal: "BatchNotOpen",
    spoilsVote: true,
    play: ({ two: job }, refused) =>
      together(job, { own: ["third"], others: ["worker"] }, async () => {
        await vote(job, [
          ["worker", job.work.honest],
          ["second", job.work.greedy],
        ]);
        await refused(() => job.claim("third", 1));
        await job.settle("stranger");
      }),
  },
  {
    name: "Cause three different results, to copy one in the next round",
    because: "A batch whose results differ ends",
    refusal: "BatchNotOpen",
    spoilsVote: true,
    play: ({ votes: job }, refused) =>
      together(job, { own: ["second", "third"], others: ["worker"] }, async () => {
        await differ(job);
        await job.settle("stranger");
        await refused(() => job.commit("third", job.work.lazy, { turn: 1 }));
      }),
  },
  {
    name: "The requester casts two worthless votes and recovers a small result from its root",
    because: "Without a quorum, the requester pays for one result and every voter loses the batch price",
    spoilsVote: true,
    play: ({ votes: job }) => read(job, () => differ(job)),
  },
  {
    name: "The same, with two votes that agree on zero steps",
    because: "The requester pays for an outvoted result",
    spoilsVote: true,
    play: ({ votes: job }) =>
      read(job, () =>
        vote(job, [
          ["worker", job.work.honest],
          ["second", { ...job.work.withheld, totalSteps: 0n }],
          ["third", { ...job.work.withheld, totalSteps: 0n }],
        ]),
      ),
  },
  {
    name: "The requester's worker never reveals",
    because: "That worker loses its bond, and others lose nothing",
    play: ({ two: job }) =>
      together(job, { own: ["requester", "second"], others: ["worker"] }, async () => {
        await job.commit("worker", job.work.honest);
        await job.commit("second", job.work.lazy, { slot: 1 });
        await job.reveal("worker", job.work.honest);
        await job.passRevealing();
        await job.settle("stranger");
        await job.settle("stranger");
      }),
  },
  {
    name: "The requester casts a worthless vote to avoid paying for a replica",
    because: "An outvoted worker loses the batch price",
    play: ({ votes: job }) =>
      together(job, { own: ["requester", "third"], others: ["worker", "second"] }, async () => {
        const { honest, lazy } = job.work;
        await vote(job, [
          ["worker", honest],
          ["second", honest],
          ["third", lazy],
        ]);
        await job.settle("stranger");
      }),
  },
  {
    name: "Set a posting deadline that leaves a worker without a quorum",
    because: "A started batch can still be filled",
    play: ({ votes: job }) =>
      filled(job, async () => {
        await job.passPosting();
        await job.commit("worker", job.work.honest);
      }),
  },
  {
    name: "The guardian pauses claims while a worker is alone in a batch",
    because: "A started batch can still be filled",
    play: ({ votes: job }) =>
      filled(job, async () => {
        await job.commit("worker", job.work.honest);
        await job.stage.stopClaims();
      }),
  },
  {
    name: "Submit a wrong result alone in a batch, at the last second",
    because: "Nothing is revealed or paid without a quorum",
    refusal: "RevealNotOpen",
    play: ({ votes: job }, refused) =>
      together(job, { own: ["second"], others: ["requester"] }, async () => {
        await job.passPosting();
        await job.commit("second", job.work.greedy);
        await job.passFilling();
        await refused(() => job.open("second", job.work.greedy));
        await job.settle("stranger");
        await job.close();
      }),
  },
  {
    name: "The requester's workers earn a sponsor's money with arbitrary results",
    because: "Only the requester can fund a quorum job",
    refusal: "JobNotProvable",
    play: ({ votes: job }, refused) =>
      together(job, { own: ["requester", "second", "third"], others: ["stranger"] }, () =>
        refused(() => job.fund("stranger")),
      ),
  },
];

/** One result a slot, from the first one on: all commit, then all reveal. */
async function vote(job: Reference, votes: readonly (readonly [Role, Result])[]): Promise<void> {
  for (const [slot, [role, result]] of votes.entries()) await job.commit(role, result, { slot });
  for (const [slot, [role, result]] of votes.entries()) await job.reveal(role, result, { slot });
}

/** One honest result, and two that say something else. */
function differ(job: Reference): Promise<void> {
  const { honest, lazy, withheld } = job.work;
  return vote(job, [
    ["worker", honest],
    ["second", lazy],
    ["third", withheld],
  ]);
}

/** The requester finds the outputs of the one honest vote by trying: they are worth what one worker's result costs. */
async function read(job: Reference, votes: () => Promise<void>): Promise<Played> {
  const { own, others } = await together(
    job,
    { own: ["requester", "second", "third"], others: ["worker"] },
    async () => {
      await votes();
      if (await areOutputsOut(job)) throw new Error("outputs are handed out without a quorum");
      await job.settle("stranger");
    },
  );
  return { own: { ...own, con: own.con + costOf(job, 1) }, others };
}

/** Others come after the first worker has committed, and all are paid by the requester. */
function filled(job: Reference, first: () => Promise<void>): Promise<Played> {
  const { honest } = job.work;
  return together(job, { own: ["requester"], others: ["worker", "second", "third"] }, async () => {
    await first();
    await job.commit("second", honest, { slot: 1 });
    await job.commit("third", honest, { slot: 2 });
    await job.reveal("worker", honest);
    await job.reveal("second", honest, { slot: 1 });
    await job.reveal("third", honest, { slot: 2 });
    await job.settle("stranger");
  });
}
