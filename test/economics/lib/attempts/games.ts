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
    name: `${CHALLENGES} challenges from as many accounts, more than the worker has gas for`,
    because: "The challengers' bonds pay for the worker's moves",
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
    name: `Open one dispute against each of ${RESULTS} results of a worker that is as slow as the clocks allow`,
    because: "Each dispute's clock allows for the earlier disputes",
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
    name: "A bot front-runs the challenge of a wrong result",
    because: "The reward goes to the challenger who committed to the root that finally settles",
    play: ({ long: job }) => copied(job, true),
  },
  {
    name: "The same, if the batch is not recomputed",
    because: "With several challengers and no opened commitment, the reward is burned",
    play: ({ long: job }) => copied(job, false),
  },
];

/** An address that nobody holds the key of. */
const nameOf = (i: number): string => `0x${(0xc0ffee00 + i).toString(16).padStart(40, "0")}`;
