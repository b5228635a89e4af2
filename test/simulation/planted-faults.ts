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
  "a spot check accepts whatever it recomputes": {
    file: "sdk/src/requester/verify/local-results.ts",
    right: 'known === hashOf(leaf) ? "equal" : "differs"',
    wrong: '"equal"',
    seeds: [3422, 6741, 7684],
    finding: /the wrong results of user/,
  },
  "a worker never tries a failed duty again": {
    file: "worker-node/src/services/duties/duties.ts",
    right: "this.#rests(this.#setbacks.get(doing))",
    wrong: "this.#setbacks.has(doing)",
    seeds: [381, 1700, 955],
    finding: /every job ends|which stayed online/,
  },
  "a repeated pipeline does not find the job that it has posted": {
    file: "sdk/src/requester/track/salt.ts",
    right: "if (key === undefined)",
    wrong: "if (true)",
    seeds: [3471, 6585, 7107],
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
