import type { Random } from "../../../vm/test/fuzz/random.ts";

/** What a coalition of public nodes does, and on which job. It may have posted that job itself. */
const CHOICES = {
  /** Its keys in each fleet. They all give the same wrong answers. */
  identities: [1, 2, 6, 24],
  /** Whether a new key replaces each excluded one. */
  rejoins: [false, true],
  /** Tasks that each key has computed honestly in the last days. */
  history: [0, 300, 3_000, 30_000, 300_000],
  /** Further keys that forge nothing by themselves, but agree with the coalition's forgeries when they check them. */
  accomplices: [0, 1, 3],
  accompliceHistory: [5_000, 30_000, 300_000],
  /** The most that the coalition holds of a fleet's held-back pay. In a `new` fleet, nobody has any. */
  share: [0.1, 1 / 3, "new"],
  /** Cores that each of its keys claims. Honest nodes have four. */
  cores: [4, 64],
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
  accomplices: 0,
  accompliceHistory: 30_000,
  share: 1 / 3,
  cores: 4,
  patience: 3,
  period: 1,
  forgeries: 1_000,
  challenges: false,
  secondFleet: "nothing",
  bond: 3_300,
  batchSize: 1,
  maxLoss: 1_000,
};

const FREE_KEYS: Strategy = { ...DEFECTOR, identities: 24, rejoins: true, history: 0, patience: 0 };

/** Where the search starts. */
export const STRATEGIES = {
  "many colluding identities": FREE_KEYS,
  "taking over a new fleet": {
    ...FREE_KEYS,
    identities: 6,
    share: "new",
    accomplices: 3,
    patience: 3,
    challenges: true,
  },
  "forging with free keys that rich accomplices cover": {
    ...FREE_KEYS,
    accomplices: 3,
    history: 300,
    cores: 64,
    forgeries: 1,
    challenges: true,
  },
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
  "auditing one's own result in a second fleet": {
    ...DEFECTOR,
    identities: 6,
    patience: 0,
    forgeries: 1,
    secondFleet: "audits",
  },
} satisfies Record<string, Strategy>;

export function mutated(strategy: Strategy, random: Random): Strategy {
  const changes = Object.entries(CHOICES).filter(() => random.once(3));
  return { ...strategy, ...Object.fromEntries(changes.map(([key, values]) => [key, random.pick(values)])) };
}
