/**
 * The clock that engines show to a user's code. The machine's own clock moves only while a task sleeps.
 *
 * Each read moves it a little, since programs divide by elapsed time. That is about what the read alone takes on a fast
 * computer, so a time limit cuts no work short. Its start follows from the task's seed, since programs seed generators with it.
 */
export const CLOCK = {
  /** A read takes longer in Python and Ruby than in C or in Node, and 125 ns still changes a Unix time in a 64-bit float. */
  tickNanoseconds: { interpreted: 125, compiled: 10 },
  /** The start lies within this many seconds of the machine's, and so in the year 2000. */
  startSeconds: 360 * 86_400,
  /** A task that reads the clock more often without sleeping is taken to wait for a time limit. Python has its own rule. */
  mostReads: 1_000_000,
} as const;
