import { CLOCK as RULES } from "../clock.ts";

/** The clocks of `time`, as `../clock.ts` describes them. The library's clocks start where the machine's do. */
export const CLOCK = `
import time
TICK = ${RULES.tickNanoseconds.interpreted}
machine_time = time.time_ns
ticks = clock_start = slept = first_reading = last_reading = 0

@instead(time, "sleep")
def sleep(old, seconds):
    """Only counts. Without a snapshot, Python's own would sleep a second too long, because of the packed program's uptime."""
    global slept
    if not seconds >= 0:
        old(seconds)
    slept += round(seconds * 1e9)

def set_clock_start(entropy):
    global clock_start
    clock_start = int.from_bytes(entropy) % (${RULES.startSeconds} * 10**9)

def added_nanoseconds(caller, count=1, is_shifted=True):
    global ticks, first_reading, last_reading
    ticks += count
    if is_library(caller):
        return slept + ticks * TICK
    now = machine_time() + slept
    watch_time_limit(caller, now)
    last_reading = now + ticks * TICK + clock_start
    first_reading = first_reading or last_reading
    return slept + ticks * TICK + clock_start * is_shifted

def replace_clock(name, is_shifted=True):
    @instead(time, name)
    def read(old):
        caller = sys._getframe(2)
        seconds = old() + added_nanoseconds(caller, 1, is_shifted) / 1e9
        return Reading(seconds) if name == "time" and not is_foreign(caller) else seconds

    instead(time, name + "_ns")(lambda old: old() + added_nanoseconds(sys._getframe(2), 1, is_shifted))

replace_clock("time")
replace_clock("monotonic")
replace_clock("perf_counter")
replace_clock("process_time", is_shifted=False)
`;
