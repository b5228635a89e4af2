import { CLOCK, DIFFERENCES, type DifferenceKind, differenceText } from "@conun/vm/internal";

const failure = (kind: DifferenceKind): string =>
  `${DIFFERENCES[kind].code}, ${JSON.stringify(`\n${differenceText(kind)}\n`)}`;

/** The values that `runtime/linux/clock.c` shares with the script engines. */
export const SANDBOX_HEADER = `#define TICK_NANOSECONDS ${CLOCK.tickNanoseconds.compiled}
#define START_SECONDS ${CLOCK.startSeconds}
#define MOST_READS ${CLOCK.mostReads}
#define DATE_FAILURE ${failure("date")}
#define TIME_LIMIT_FAILURE ${failure("timeLimit")}
`;
