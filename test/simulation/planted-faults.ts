// Faults that the simulation must find. `plant.ts` puts one into the product's source as that is loaded.

export interface PlantedFault {
  readonly file: string;
  readonly right: string;
  readonly wrong: string;
  /** They are tried in turn, because a seed does not repeat exactly. */
  readonly seeds: readonly number[];
  readonly finding: RegExp;
}

export const PLANTED_FAULTS: Readonly<Record<string, PlantedFault>> = {
  "a spot check keeps the wrong results that it finds": {
    file: "sdk/src/requester/verify/spot-checker.ts",
    right: "published, truth.corrections, isRight)",
    wrong: "published, new Map(), isRight)",
    seeds: [47, 129, 222],
    finding: /the wrong results of user/,
  },
  "a worker never tries a failed duty again": {
    file: "worker-node/src/services/duties/duties.ts",
    right: "this.#rests(this.#setbacks.get(doing))",
    wrong: "this.#setbacks.has(doing)",
    seeds: [381, 1700, 955],
    finding: /every job ends|which stayed online/,
  },
  "a repeated command forgets the job that it has posted": {
    file: "cli/src/commands/job/submit/post.ts",
    right: "await posting.resume()",
    wrong: "undefined",
    seeds: [61, 3, 109],
    finding: /paid jobs of user/,
  },
  "the relay sends the rest of a budget to the wrong account": {
    file: "sdk/src/requester/segments/loop.ts",
    right: "{ to, amount: balance, signal }",
    wrong: "{ to: client.deployment.timelock, amount: balance, signal }",
    seeds: [201, 51],
    finding: /the wallet of user/,
  },
  "a worker bills one step too many": {
    file: "worker-node/src/runtime/result.ts",
    right: "totalSteps: tree.totalSteps,",
    wrong: "totalSteps: tree.totalSteps + 1n,",
    seeds: [122, 282, 28],
    finding: /which stayed online/,
  },
};
