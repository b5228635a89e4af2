/** Scripts divide by the time that they took, and loop until some has passed: so each look at a clock of `time` takes 1 ms. */
export const CLOCK = `
import itertools, time
looks = itertools.count()

for clock in "time", "monotonic", "perf_counter", "process_time":
    instead(time, clock)(lambda old: old() + next(looks) / 1000)
    instead(time, clock + "_ns")(lambda old: old() + next(looks) * 1_000_000)
`;
