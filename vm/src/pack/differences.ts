/** A way in which a task's result would differ from a native run. The task fails instead. */
export interface Difference {
  /** The task's exit code. It tells the cause to the requester, because workers discard standard error. */
  readonly code: number;
  readonly cause: string;
  readonly remedy: string;
}

const NATIVELY = "A Python script can also run in a pool with --native (native=True).";

export const DIFFERENCES = {
  date: {
    code: 77_001,
    cause: "The task uses today's date, which the sandbox does not know.",
    remedy: `Pass the date as an argument or input, and leave it out of printed messages. ${NATIVELY}`,
  },
  timeLimit: {
    code: 77_002,
    cause: "The task depends on a time limit, but the sandbox's clock does not measure computing time.",
    remedy: `Remove the timeout, or limit the work by a count instead. ${NATIVELY}`,
  },
  overflow: {
    code: 77_003,
    cause: "A 32-bit integer overflowed in numpy. In the sandbox, np.intp and np.long have 32 bits, like np.int32.",
    remedy: `Convert the array with .astype(np.int64), or use np.uint32 if it is meant to wrap around. ${NATIVELY}`,
  },
  randomCount: {
    code: 77_004,
    cause: "np.random drew a count that does not fit the sandbox's 32 bits.",
    remedy: "Use np.random.default_rng(), which draws counts of 64 bits.",
  },
  locale: {
    code: 77_005,
    cause: "The task formats or compares text with locale data that the sandbox does not have.",
    remedy: "Use the locale en-US without options, compare strings with < and >, or format the values after the job.",
  },
} as const satisfies Record<string, Difference>;

export type DifferenceKind = keyof typeof DIFFERENCES;

/** The difference that a task's exit code stands for, if any. */
export const differenceKind = (exitCode: number): DifferenceKind | undefined =>
  (Object.keys(DIFFERENCES) as DifferenceKind[]).find((kind) => DIFFERENCES[kind].code === exitCode);

export const differenceText = (kind: DifferenceKind): string =>
  `${DIFFERENCES[kind].cause} ${DIFFERENCES[kind].remedy}`;
