import type { Reference } from "../batch.ts";
import type { Role } from "../stage.ts";
import type { Result } from "../work.ts";
import { type Attempt, costOf, type Played, together } from "./attempt.ts";
import { areOutputsOut } from "./outputs.ts";

/** What may be tried where results are judged by votes. */
export const VOTES: readonly Attempt[] = [
  {
    name: "a lie, and a friend who breaks the tie once it sees the results",
    because: "nobody comes once something is shown",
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
    name: "copying the dearer of two results",
    because: "nobody comes once something is shown",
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
    name: "three results that differ, to copy one of them in the next round",
    because: "a batch whose results differ ends",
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
    name: "a small result read from its root, beside two worthless votes of the requester's",
    because: "without a quorum the requester pays for one, and every voter loses a price",
    spoilsVote: true,
    play: ({ votes: job }) => read(job, () => differ(job)),
  },
  {
    name: "the same, beside two that agree on no steps at all",
    because: "the requester pays for a result that is outvoted",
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
    name: "a silent worker of the requester's",
    because: "silence costs the bond, and takes nothing from others",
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
    name: "a worthless vote of the requester's, which nobody has to be paid for",
    because: "whoever is outvoted loses the price of the batch",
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
    name: "a posting deadline that leaves a worker alone",
    because: "a batch that was begun can be filled to its end",
    play: ({ votes: job }) =>
      filled(job, async () => {
        await job.passPosting();
        await job.commit("worker", job.work.honest);
      }),
  },
  {
    name: "the guardian's stop, while a worker is alone",
    because: "a batch that was begun can be filled to its end",
    play: ({ votes: job }) =>
      filled(job, async () => {
        await job.commit("worker", job.work.honest);
        await job.stage.stopClaims();
      }),
  },
  {
    name: "a lie alone in a batch, in the last second",
    because: "nothing is shown or paid below a quorum",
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
    name: "a sponsor's money, earned by the requester's workers with any result",
    because: "only its requester adds to a job by votes",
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
