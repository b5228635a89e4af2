/** Which options of a job go together. docs/reference/job-options.md and Python's checks are generated from this table. */
import type { FieldName } from "./fields.ts";

/** What a job can be or have. */
export type Feature =
  | "pool"
  | "private"
  | "container"
  | "native"
  | "gpu"
  | "quorum"
  | "budget"
  | "prepaid"
  | "project"
  | "callback"
  | "taskLimit"
  | "stepLimit"
  | "confidence"
  | "batches";

/** `exclude` exists only in the SDK. */
export type OptionName = FieldName | "exclude";

/** Writes an option's name as the user does. */
export type Spelling = (name: FieldName) => string;

export const spelled = (text: string, spell: Spelling): string =>
  text.replace(/\{(\w+)\}/g, (_, name: FieldName) => spell(name));

export interface Rule {
  readonly options: readonly OptionName[];
  /** The options are allowed only in a job with this feature. */
  readonly needs?: Feature;
  /** The options are not allowed in a job with this feature. */
  readonly excludes?: Feature;
  /** Begins the message in place of the option's name. Such a rule is checked when the job is planned, not by front ends. */
  readonly subject?: string;
  /** Here and in the hint, `{name}` stands for an option. */
  readonly message: string;
  readonly hint?: string;
  /** What the SDK does instead of refusing, because a release has accepted the combination. */
  readonly sdk?: "warns" | "allows";
}

/** Values up to these ask for nothing that a rule is about. */
export const THRESHOLDS: Partial<Record<OptionName, number>> = { replicas: 1, retries: 1, memory: 4096 };

/** Options that decide the same thing. */
export const CONFLICTS: Partial<Record<FieldName, readonly FieldName[]>> = {
  votes: ["resolver"],
  segmentSteps: ["segmentSeconds"],
  checkpoints: ["segmentSeconds", "segmentSteps", "sampleSegments"],
  image: ["native"],
  env: ["image", "base"],
  compare: ["tolerance", "compareIgnore"],
};

const CONTAINERS_ONLY = {
  needs: "container",
  message: "applies only to containers",
  hint: "Add {native} for a Python script, or give an image with {image}.",
} as const;
const CHECKPOINTS = { options: ["segmentSeconds", "segmentSteps"], subject: "Checkpoints" } as const;

function withoutProofs(excludes: "container" | "private"): Rule[] {
  const rule = {
    excludes,
    message: `does not apply to ${excludes} jobs, which cannot have votes, audits or fraud proofs`,
    hint: "Omit it. Such jobs rest on trust in their pool, and on spot checks.",
  };
  return [
    { ...rule, options: ["replicas", "resolver", "votes", "auditRate", ...CHECKPOINTS.options] },
    { ...rule, options: ["retries", "sampleSegments"], sdk: "warns" },
    {
      options: ["confidence"],
      excludes,
      subject: "A confidence",
      message: `does not apply to ${excludes} jobs on the market, whose spot checks cover a share of each member's results`,
      hint: "Omit it. `--check 1` has every result checked.",
    },
  ];
}

export const RULES: readonly Rule[] = [
  {
    options: ["native", "image", "env", "private", "exclude"],
    needs: "pool",
    message: "needs a pool of workers that you trust",
    hint: "Name one with {pool}. `conun pool create NAME` creates one.",
  },
  {
    options: ["base", "python"],
    needs: "native",
    message: "applies only with {native}",
    hint: "Add {native}, or omit it.",
  },
  { ...CONTAINERS_ONLY, options: ["platform", "threads", "processes", "gpus", "gpuMemory", "disk", "mount", "models"] },
  { ...CONTAINERS_ONLY, options: ["tolerance", "compare", "compareIgnore"], sdk: "warns" },
  {
    ...CONTAINERS_ONLY,
    options: ["memory"],
    message: `is at most ${THRESHOLDS.memory} for WebAssembly`,
    sdk: "allows",
  },
  {
    options: ["steps"],
    excludes: "container",
    message: "does not apply to containers, which are billed by time",
    hint: "Limit tasks with {seconds}.",
    sdk: "allows",
  },
  { options: ["gpuMemory"], needs: "gpu", message: "needs a GPU", hint: "Omit {gpus}." },
  ...withoutProofs("container"),
  ...withoutProofs("private"),
  { options: ["project"], excludes: "pool", subject: "A research project", message: "does not pay for jobs in a pool" },
  { options: ["auditRate"], excludes: "quorum", subject: "An audit rate", message: "needs an optimistic job" },
  { ...CHECKPOINTS, excludes: "quorum", message: "need an optimistic job" },
  { ...CHECKPOINTS, excludes: "taskLimit", message: "cannot be combined with a limit on a task's steps or seconds" },
  {
    ...CHECKPOINTS,
    excludes: "confidence",
    message: "cannot be combined with a confidence, because their segments are confirmed and not sampled",
  },
  { ...CHECKPOINTS, excludes: "batches", message: "need batches of one task" },
  { ...CHECKPOINTS, excludes: "prepaid", message: "cannot be paid from a prepaid balance" },
  { ...CHECKPOINTS, excludes: "project", message: "cannot be paid by a research project" },
  { ...CHECKPOINTS, excludes: "callback", message: "cannot be combined with a callback" },
  // Last, so that nobody adds a budget only to be refused for another reason.
  { ...CHECKPOINTS, needs: "budget", message: "need a budget" },
  {
    options: ["retries"],
    needs: "quorum",
    subject: "More than one retry",
    message: "applies only to quorum jobs",
    sdk: "warns",
  },
  {
    options: ["seconds"],
    excludes: "stepLimit",
    subject: "A limit in seconds",
    message: "does not apply beside a limit in steps",
    sdk: "warns",
  },
];
