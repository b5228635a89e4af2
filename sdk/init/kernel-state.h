// What a task can leave in the kernel, besides files and processes.
#pragma once
#include "system.h"

enum { F_GETFL = 3, F_SETFL = 4, F_SETPIPE_SZ = 1031, F_GETPIPE_SZ = 1032, LOCK_UN = 8 };
enum { PRIO_PROCESS = 0, IOPRIO_WHO_PROCESS = 1 };

static const char *const STATE_FILES[] = {
    "/proc/sysvipc/msg",
    "/proc/sysvipc/sem",
    "/proc/sysvipc/shm",
    // A closed connection blocks its port for a minute. The counters of packets are much cheaper to read than the list of sockets.
    "/proc/net/dev",
    // Commands inherit these settings of process 1, which they can also change.
    "/proc/self/limits",
    "/proc/self/oom_score_adj",
};

/** Some versions of Podman and crun leave these folders writable. */
static const char *const SYSTEM_FOLDERS[] = {"/dev", "/sys/fs/cgroup"};

static uint64_t hash_file(uint64_t earlier, const char *path) {
  char text[2048];
  long file = open_file(WORKING_FOLDER, path, O_RDONLY);
  for (long size; (size = call(READ, file, (long)text, sizeof text)) > 0;) earlier = hash(earlier, text, size);
  close_file(file);
  return earlier;
}

static uint64_t hash_scheduling(uint64_t earlier) {
  uint64_t processors[128];
  long size = call(SCHED_GETAFFINITY, 0, sizeof processors, (long)processors);
  if (size > 0) earlier = hash(earlier, processors, size);
  earlier = hash_number(earlier, call(SCHED_GETSCHEDULER, 0, 0, 0));
  earlier = hash_number(earlier, call(GETPRIORITY, PRIO_PROCESS, 0, 0));
  return hash_number(earlier, call(IOPRIO_GET, IOPRIO_WHO_PROCESS, 0, 0));
}

/** A hash of what tasks rarely change, and what is therefore not restored. */
static uint64_t kernel_state() {
  uint64_t state = hash_scheduling(EMPTY_HASH);
  struct status status;
  for (size_t at = 0; at < sizeof STATE_FILES / sizeof *STATE_FILES; at++) state = hash_file(state, STATE_FILES[at]);
  for (size_t at = 0; at < sizeof SYSTEM_FOLDERS / sizeof *SYSTEM_FOLDERS; at++) {
    if (read_status(WORKING_FOLDER, SYSTEM_FOLDERS[at], &status)) state = hash_number(state, status.size);
  }
  for (long stream = STDOUT; stream <= STDERR; stream++) {
    if (read_status(stream, "", &status)) state = hash_number(state, status.mode);
  }
  return state;
}

/** The settings of an output pipe, which all tasks share. Node, for example, stops it from blocking. */
struct pipe {
  long descriptor, flags, capacity;
};

static struct pipe record_pipe(long descriptor) {
  return (struct pipe){descriptor, call(FCNTL, descriptor, F_GETFL, 0), call(FCNTL, descriptor, F_GETPIPE_SZ, 0)};
}

/** The pipe must be empty. */
static bool restore_pipe(struct pipe pipe) {
  return call(FLOCK, pipe.descriptor, LOCK_UN, 0) == 0 && call(FCNTL, pipe.descriptor, F_SETFL, pipe.flags) == 0 &&
         call(FCNTL, pipe.descriptor, F_SETPIPE_SZ, pipe.capacity) >= 0;
}
