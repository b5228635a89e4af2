const [KIB, MIB] = [2 ** 10, 2 ** 20];

/** Steps that a second of a limit stands for, as in jobs: those of a modest machine. */
export const STEPS_A_SECOND = 200_000_000;

/** What one request may be; `GET /` tells them by these names. */
export const LIMITS = {
  bodyBytes: 4 * MIB,
  wasmBytes: 2 * MIB,
  scriptBytes: 256 * KIB,
  tasks: 1000,
  /** Of one task. */
  seconds: 300,
  /** Of all its tasks. */
  totalSeconds: 10_000,
  /** Of one task. */
  outputBytes: 8 * MIB,
  totalOutputBytes: 64 * MIB,
} as const;

/** For a request that names none. */
export const DEFAULTS = { seconds: 10, outputBytes: 64 * KIB } as const;

/** Levels of arrays and objects in a body. */
export const JSON_DEPTH = 1000;
/** A response up to this size counts against no quota. */
export const SMALL_RESPONSE_BYTES = 128 * KIB;
/** Of the inputs of all paid requests, and of the outputs that they may have. */
export const HELD_BYTES = 256 * MIB;
/** Steps of a batch by its tasks' limits: what a worker can do within a claim's five minutes. */
const BATCH_STEPS = LIMITS.seconds * STEPS_A_SECOND;

/** Batches of a job: as few as can be, for each costs gas. */
export const batchesOf = (tasks: number, steps: number): number => Math.ceil(tasks / Math.floor(BATCH_STEPS / steps));
