import { toBeHex, toQuantity } from "ethers";
import type { Hex } from "../../../../sdk/src/protocol/primitives.ts";
import { replaySeconds } from "../../../../sdk/src/protocol/revealing.ts";
import { copied } from "../challenges.ts";
import { Duel } from "../duel.ts";
import { GAS } from "../stage.ts";
import { type Attempt, together } from "./attempt.ts";

/** Challenges of one result, more than its worker could pay for out of its own pocket. */
const CHALLENGES = 12;
/** Results of one worker that are challenged at once. */
const RESULTS = 4;

/** What may be tried by challenging. */
export const GAMES: readonly Attempt[] = [
  {
    name: `${CHALLENGES} challenges under as many names, more than the worker has coins for`,
    because: "its moves are paid out of the challengers' bonds",
    play: ({ proofs: job }) =>
      job.stage.aside(async () => {
        const { stage, work } = job;
        // A few moves, beyond what has to be there for any transaction.
        await stage.endow("worker", 2n * GAS * stage.assumptions.fee);
        return together(job, { own: ["requester", "watcher"], others: ["worker"] }, async () => {
          await job.commit("worker", work.honest);
          await job.reveal("worker", work.honest);
          const duels = Array.from({ length: CHALLENGES }, (_, i) => new Duel(job, "watcher", { name: nameOf(i) }));
          for (const duel of duels) await duel.challenge();
          for (const duel of duels) await duel.open("worker", work.honest);
          for (const duel of duels) await duel.timeout("worker");
          await job.settle("worker");
        });
      }),
  },
  {
    name: `one game against each of ${RESULTS} results, whose worker is as slow as clocks allow`,
    because: "each game has the time for all before it",
    play: ({ proofs: job }) =>
      together(job, { own: ["watcher"], others: ["worker"] }, async () => {
        const { stage, spec, work } = job;
        const jobs = Array.from({ length: RESULTS }, (_, i) => job.with({ salt: toBeHex(i, 32) as Hex }));
        for (const one of jobs) {
          await one.post();
          await one.commit("worker", work.honest);
          await one.reveal("worker", work.honest);
        }
        const duels = jobs.map((one) => new Duel(one, "watcher"));
        const begun = await stage.now();
        for (const duel of duels) await duel.challenge();
        for (const [i, duel] of duels.entries()) {
          const ready =
            begun + stage.parameters.gameParameters.answerFloor + (i + 1) * replaySeconds(spec.limits.steps);
          await stage.request("evm_setNextBlockTimestamp", toQuantity(ready));
          await duel.open("worker", work.honest);
        }
        for (const duel of duels) await duel.timeout("worker");
        for (const one of jobs) await one.settle("worker");
      }),
  },
  {
    name: "a bot that copies a challenge of a lie, and is mined first",
    because: "the reward is for whoever pledged the root on which the batch is then settled",
    play: ({ long: job }) => copied(job, true),
  },
  {
    name: "the same, where nobody does the batch again",
    because: "where several have contested and no pledge is opened, the reward is burned",
    play: ({ long: job }) => copied(job, false),
  },
];

/** An address that nobody holds the key of. */
const nameOf = (i: number): string => `0x${(0xc0ffee00 + i).toString(16).padStart(40, "0")}`;
