// The clocks, as vm/src/pack/clock.ts describes them, and a process id that follows from the task's seed.
// The C library reaches the machine through the functions `__imported_wasi_*`, so defining them covers all its clocks.
#include <stdint.h>
#include <string.h>
#include <time.h>
#include <unistd.h>
#include <wasi/api.h>

#include "sandbox.h"

#define WEAK __attribute__((weak))
#define MACHINE(name) __attribute__((import_module("wasi_snapshot_preview1"), import_name(name)))
#define SECOND 1000000000ULL
#define MILLISECOND 1000000
#define DAY 86400

MACHINE("clock_time_get") int32_t conun_read_clock(int32_t clock, int64_t precision, uint64_t *time);
MACHINE("random_get") int32_t conun_draw(uint8_t *bytes, size_t length);
MACHINE("poll_oneoff") int32_t conun_poll(const __wasi_subscription_t *, __wasi_event_t *, size_t count, size_t *ready);

static _Noreturn void fail(int code, const char *text) {
  write(STDERR_FILENO, text, strlen(text));
  _exit(code);
}

// The word of the task's random stream that was looked at before its turn. The program's own numbers stay the same.
static uint64_t peeked;
static enum { UNSEEN, HELD, HANDED_OUT } peek_state;

static uint64_t peek_random(void) {
  if (peek_state == UNSEEN) {
    conun_draw((uint8_t *)&peeked, sizeof peeked);
    peek_state = HELD;
  }
  return peeked;
}

int32_t __imported_wasi_snapshot_preview1_random_get(uint8_t *bytes, size_t length) {
  if (peek_state != HELD || length == 0) return conun_draw(bytes, length);
  size_t part = length < sizeof peeked ? length : sizeof peeked;
  memcpy(bytes, &peeked, part);
  peek_state = HANDED_OUT;
  return conun_draw(bytes + part, length - part);
}

WEAK pid_t getpid(void) { return 2 + (peek_random() >> 34); }

static uint64_t reads, reads_before_sleep;
static time_t first_reading = 1, last_reading;

// `clock()` counts from the first read, so a part of the start is added only afterwards.
static uint64_t added_nanoseconds(void) {
  uint64_t start = peek_random() % (START_SECONDS * SECOND);
  return start - (reads > 1 ? 0 : start % MILLISECOND) + reads * TICK_NANOSECONDS;
}

int32_t __imported_wasi_snapshot_preview1_clock_time_get(int32_t clock, int64_t precision, uint64_t *time) {
  int32_t error = conun_read_clock(clock, precision, time);
  if (error) return error;
  if (++reads - reads_before_sleep > MOST_READS) fail(TIME_LIMIT_FAILURE);
  *time += added_nanoseconds();
  if (clock == __WASI_CLOCKID_REALTIME) {
    if (last_reading == 0) first_reading = *time / SECOND;
    last_reading = *time / SECOND;
  }
  return 0;
}

int32_t __imported_wasi_snapshot_preview1_poll_oneoff(__wasi_subscription_t *wanted, __wasi_event_t *events, size_t count,
                                                      size_t *ready) {
  for (size_t index = 0; index < count; index++) {
    __wasi_subscription_clock_t *clock = &wanted[index].u.u.clock;
    if (wanted[index].u.tag != __WASI_EVENTTYPE_CLOCK || clock->timeout == 0) continue;
    reads_before_sleep = reads;
    if (clock->flags & __WASI_SUBCLOCKFLAGS_SUBSCRIPTION_CLOCK_ABSTIME) {
      uint64_t now = 0;
      conun_read_clock(clock->id, 1, &now);
      now += added_nanoseconds();
      clock->timeout = clock->timeout > now ? clock->timeout - now : 0;
      clock->flags = 0;
    }
  }
  return conun_poll(wanted, events, count, ready);
}

struct tm *__gmtime_r(const time_t *, struct tm *);
struct tm *__localtime_r(const time_t *, struct tm *);
static struct tm shared_fields;

static const time_t *unless_today(const time_t *time) {
  if (first_reading <= *time && *time <= last_reading) fail(DATE_FAILURE);
  return time;
}

WEAK struct tm *gmtime_r(const time_t *time, struct tm *fields) { return __gmtime_r(unless_today(time), fields); }
WEAK struct tm *localtime_r(const time_t *time, struct tm *fields) { return __localtime_r(unless_today(time), fields); }
WEAK struct tm *gmtime(const time_t *time) { return __gmtime_r(unless_today(time), &shared_fields); }
WEAK struct tm *localtime(const time_t *time) { return __localtime_r(unless_today(time), &shared_fields); }

// Any time from 1973 on is a date, unless a timeout could lead from the task's readings to it.
static int is_distance_to_today(time_t reading, time_t other) {
  int is_own = first_reading - DAY <= other && other <= last_reading + 366 * DAY;
  return first_reading <= reading && reading <= last_reading && other >= 100000000 && !is_own;
}

WEAK double difftime(time_t end, time_t start) {
  if (is_distance_to_today(end, start) || is_distance_to_today(start, end)) fail(DATE_FAILURE);
  return end - start;
}
