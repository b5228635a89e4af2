import type { Random } from "../../../vm/test/fuzz/random.ts";

/** What a coalition of public nodes does, and on which job. It may have posted that job itself. */
const CHOICES = {
  /** Its keys in each fleet. They all give the same wrong answers. */
  identities: [1, 2, 6, 24],
  /** Whether a new key replaces each excluded one. */
  rejoins: [false, true],
  /** Tasks that each key has computed honestly in the last days. */
  history: [0, 300, 3_000, 30_000, 300_000],
  /** Honest answers of a key before its first forgery. */
  patience: [0, 3, 10],
  /** From then on, it forges one answer in so many. */
  period: [1, 2, 4, 9],
  /** Forgeries after which a key turns honest again. */
  forgeries: [1, 3, 1_000],
  /** Whether it challenges the wrong results, at the end of their windows. */
  challenges: [false, true],
  /** What a second fleet, in which the coalition also has keys, does with each result. */
  secondFleet: ["nothing", "audits", "confirms"],
  /** In tasks' pay. */
  bond: [10, 400, 3_300],
  batchSize: [1, 4],
  /** In bonds. */
  maxLoss: [2, 1_000],
} as const;

export type Strategy = { readonly [Key in keyof typeof CHOICES]: (typeof CHOICES)[Key][number] };

const DEFECTOR: Strategy = {
  identities: 1,
  rejoins: false,
  history: 30_000,
  patience: 3,
  period: 1,
  forgeries: 1_000,
  challenges: false,
  secondFleet: "nothing",
  bond: 3_300,
  batchSize: 1,
  maxLoss: 1_000,
};

/** Where the search starts. */
export const STRATEGIES = {
  "many colluding identities": { ...DEFECTOR, identities: 24, rejoins: true, history: 0, patience: 0 },
  "earning trust and then defecting": DEFECTOR,
  "forging and challenging the coordinator": {
    ...DEFECTOR,
    history: 3_000,
    patience: 0,
    period: 4,
    forgeries: 3,
    challenges: true,
  },
  "confirming one's own segment in a second fleet": { ...DEFECTOR, history: 300_000, secondFleet: "confirms" },
} satisfies Record<string, Strategy>;

export function mutated(strategy: Strategy, random: Random): Strategy {
  const changes = Object.entries(CHOICES).filter(() => random.once(3));
  return { ...strategy, ...Object.fromEntries(changes.map(([key, values]) => [key, random.pick(values)])) };
}
