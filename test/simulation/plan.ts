// What a seed chooses: workers, jobs and faults. A plan is plain data, and a failure's trace contains it.
import { seeded } from "../../worker-node/test/lib/seeded.ts";

export const JOB_KINDS = ["short", "waiting", "long", "private", "pipeline", "quorum"] as const;
export const MISBEHAVIOURS = ["forges", "forges-some", "lies", "never-reveals"] as const;
export const FAULT_KINDS = [
  "kill worker",
  "restart worker",
  "suspend worker",
  "storage outage",
  "rpc outage",
  "absent requester",
  "stop",
] as const;
/** A fault follows one of these events, so that it strikes while something is at stake. */
const TRIGGERS = [
  "start",
  "JobPosted",
  "BatchClaimed",
  "ResultCommitted",
  "ResultRevealed",
  "ResultContested",
] as const;
/** From here on, every third seed is a trusted lab. Tests rely on the plans of lower seeds. */
const TRUSTED_FROM = 10_000;

type Trigger = (typeof TRIGGERS)[number];

export interface WorkerPlan {
  readonly name: string;
  readonly cores: number;
  /** Times as long as an ordinary machine takes. */
  readonly slowness: number;
  readonly misbehaviour?: (typeof MISBEHAVIOURS)[number];
}

export interface JobPlan {
  /** The name of its requester. */
  readonly user: string;
  readonly kind: (typeof JOB_KINDS)[number] | "private waiting";
  /** For each task, a number from 0 to 1 that decides its input. */
  readonly sizes: readonly number[];
  readonly startsAfterMs: number;
  readonly flags: readonly string[];
}

export interface FaultPlan {
  readonly kind: (typeof FAULT_KINDS)[number];
  /** The worker or user that it strikes. An RPC outage may also strike `storage` or `all`. */
  readonly target: string;
  /** It begins `ms` after `count` of these events. */
  readonly after: { readonly event: Trigger; readonly count: number; readonly ms: number };
  /** How long it lasts; for ever if undefined. */
  readonly seconds: number | undefined;
  /** For a stop, whether running tasks end too. For a requester, whether it is killed instead of interrupted. */
  readonly isAbrupt: boolean;
}

export interface Plan {
  readonly seed: number;
  /** Whether each transaction gets a block at once. Otherwise those of one second share a block. */
  readonly hasInstantBlocks: boolean;
  readonly isTrusted?: boolean;
  readonly workers: readonly WorkerPlan[];
  readonly jobs: readonly JobPlan[];
  readonly faults: readonly FaultPlan[];
}

class Dice {
  readonly next: () => number;

  constructor(seed: number) {
    this.next = seeded(seed);
  }

  chance = (probability: number): boolean => this.next() < probability;
  between = (least: number, most: number): number => least + Math.floor(this.next() * (most - least + 1));
  pick = <T>(choices: readonly T[]): T => choices[this.between(0, choices.length - 1)] as T;
  list = <T>(least: number, most: number, make: (index: number) => T): T[] =>
    Array.from({ length: this.between(least, most) }, (_, index) => make(index));
}

function planWorkers(dice: Dice): WorkerPlan[] {
  const honest = dice.list(2, 3, (index) => ({
    name: `honest${index + 1}`,
    cores: dice.between(1, 4),
    slowness: dice.pick([1, 1, 2]),
  }));
  if (dice.chance(0.45)) return honest;
  return [
    { name: "faulty", cores: dice.between(2, 4), slowness: 1, misbehaviour: dice.pick(MISBEHAVIOURS) },
    ...honest,
  ];
}

function planJobs(dice: Dice, workers: readonly WorkerPlan[], isTrusted: boolean, isPublic: boolean): JobPlan[] {
  // A liar answers challenges, and only a real program can be bisected.
  const hasLiar = workers.some(({ misbehaviour }) => misbehaviour === "lies");
  const kinds = hasLiar ? JOB_KINDS.filter((kind) => kind !== "waiting") : [...JOB_KINDS, "waiting" as const];
  const inLab = isPublic ? (hasLiar ? "short" : "waiting") : "private waiting";
  return dice.list(1, 2, (index) => {
    const kind = isTrusted && (index === 0 || dice.chance(0.6)) ? inLab : dice.pick(kinds);
    const checks = dice.pick([[], [], [], ["--check", "1"], ["--check", "0"]]);
    const flags = kind === "pipeline" ? ["--final"] : [...checks, ...dice.pick([["--final"], []])];
    const sizes = dice.list(1, { long: 2, "private waiting": 20 }[kind] ?? 8, dice.next);
    return { user: `user${index + 1}`, kind, sizes, startsAfterMs: index * dice.between(0, 10_000), flags };
  });
}

function planFault(dice: Dice, workers: readonly WorkerPlan[], jobs: readonly JobPlan[]): FaultPlan {
  const kind = dice.pick(FAULT_KINDS);
  const [machines, users] = [workers.map(({ name }) => name), jobs.map(({ user }) => user)];
  const targets = {
    "kill worker": machines,
    "restart worker": machines,
    "suspend worker": machines,
    "storage outage": ["storage"],
    "rpc outage": [dice.pick(machines), dice.pick(users), "storage", "all"],
    "absent requester": users,
    stop: users,
  };
  const target = dice.pick(targets[kind]);
  const hasForger = workers.some(({ misbehaviour }) => misbehaviour !== undefined && misbehaviour !== "never-reveals");
  const onChain = TRIGGERS.filter((one) => hasForger || one !== "ResultContested");
  const event = dice.pick(onChain);
  const count = event === "JobPosted" ? 1 : dice.pick([1, 1, 2, 3]);
  // Two honest workers remain, which a quorum and the confirmation of a segment need.
  const isForEver = kind === "kill worker" && !["honest1", "honest2"].includes(target) && dice.chance(0.6);
  return {
    kind,
    target,
    after: { event, count, ms: dice.pick([0, dice.between(0, 500), dice.between(0, 3_000)]) },
    seconds: isForEver ? undefined : dice.pick([dice.between(1, 10), dice.between(10, 90)]),
    isAbrupt: dice.chance(0.6),
  };
}

export function planOf(seed: number): Plan {
  const dice = new Dice(seed);
  const workers = planWorkers(dice);
  const isTrusted = seed >= TRUSTED_FROM && seed % 3 === 0;
  const jobs = planJobs(dice, workers, isTrusted, seed % 2 === 1);
  const faults = dice.list(1, 4, () => planFault(dice, workers, jobs));
  return { seed, hasInstantBlocks: dice.chance(0.25), isTrusted, workers, jobs, faults };
}

/** For example, "long and short jobs; a worker forges; kill worker, stop". */
export function describePlan({ jobs, workers, faults }: Plan): string {
  const parts = [
    `${jobs.map(({ kind }) => kind).join(" and ")} ${jobs.length === 1 ? "job" : "jobs"}`,
    ...workers.flatMap(({ misbehaviour }) => (misbehaviour === undefined ? [] : [`a worker ${misbehaviour}`])),
    faults.map(({ kind }) => kind).join(", ") || "no fault",
  ];
  return parts.join("; ");
}
