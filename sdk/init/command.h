// Runs a command as a child, and waits for it and its background processes.
#pragma once
#include "system.h"

enum { CANNOT_RUN = 126, NOT_FOUND = 127, SIGNALLED = 128 };
// The images of Python scripts wait as long: sdk/src/node/images/lingering.ts.
enum { POLL_NANOSECONDS = 20'000'000, MAX_IDLE_POLLS = 50, MAX_POLLS = 3000 };

static void report(const char *text) { call(WRITE, STDERR, (long)text, span(text, '\0')); }

[[noreturn]] static void fail(const char *name, const char *reason, int code) {
  report("conun: error: the command \"");
  report(name);
  report("\" ");
  report(reason);
  report("\n");
  leave(code);
}

/** The entry of a variable, or else the null pointer that ends the list. `prefix` is its name with the equals sign. */
static char **find_variable(char **environment, const char *prefix) {
  while (*environment != nullptr && !begins_with(*environment, prefix)) environment++;
  return environment;
}

static const char *search_path(char **environment) {
  const char *entry = *find_variable(environment, "PATH=");
  return entry == nullptr ? "" : entry + span(entry, '=') + 1;
}

/** Returns only if it fails, with the error number. */
static long execute(const char *path, char **command, char **environment) {
  return -call(EXECVE, (long)path, (long)command, (long)environment);
}

/** As `execute`, with the first file of that name on the search path that may be executed. */
static long search_and_execute(const char *name, char **command, char **environment) {
  size_t name_length = span(name, '\0');
  if (name_length == 0) return ENOENT;
  if (span(name, '/') < name_length) return execute(name, command, environment);
  long reason = ENOENT;
  for (const char *folder = search_path(environment);; folder++) {
    size_t folder_length = span(folder, ':');
    if (folder_length + name_length + 2 <= PATH_MAX) {
      char path[PATH_MAX];
      char *end = copy(path, folder, folder_length);
      // An empty entry stands for the working folder.
      if (folder_length > 0) *end++ = '/';
      copy(end, name, name_length + 1);
      long error = execute(path, command, environment);
      if (error == EACCES) reason = EACCES;
      else if (error != ENOENT && error != ENOTDIR) return error;
    }
    folder += folder_length;
    if (*folder == '\0') return reason;
  }
}

[[noreturn]] static void become(const char *name, char **command, char **environment) {
  // A command leads its own process group under a shell or Docker too, and `kill -- -$$` relies on that.
  call(SETSID, 0, 0, 0);
  switch (search_and_execute(name, command, environment)) {
    case ENOENT:
    case ENOTDIR:
      fail(name, "or its interpreter was not found in the image", NOT_FOUND);
    case EACCES:
      fail(name, "is not executable", CANNOT_RUN);
    case ENOEXEC:
      fail(name, "is neither a program for this processor nor a script that begins with #!", CANNOT_RUN);
    default:
      fail(name, "could not be started", CANNOT_RUN);
  }
}

/** Whether a process of /proc runs, or waits for the disk. Its state follows the last parenthesis of its `stat` file. */
static bool is_computing(long proc, const char *id) {
  char text[128];
  copy(copy(text, id, span(id, '\0')), "/stat", sizeof "/stat");
  long file = open_file(proc, text, O_RDONLY);
  long end = call(READ, file, (long)text, sizeof text);
  close_file(file);
  for (long at = end - 3; at > 0; at--) {
    if (text[at] == ')') return text[at + 2] == 'R' || text[at + 2] == 'D';
  }
  return false;
}

static bool is_another_computing() {
  struct listing proc;
  begin_listing(&proc, open_file(WORKING_FOLDER, "/proc", O_RDONLY));
  bool found = false;
  for (const char *id; !found && (id = next_name(&proc)) != nullptr;) {
    bool is_other_process = id[0] >= '1' && id[0] <= '9' && !is_equal(id, "1");
    found = is_other_process && is_computing(proc.folder, id);
  }
  close_file(proc.folder);
  return found;
}

/** Lets the command's background processes finish, such as `>(gzip >a.gz)`. Returns false if one remains. */
static bool await_others() {
  const long pause[] = {0, POLL_NANOSECONDS};
  for (int polls = 0, idle = 0; polls < MAX_POLLS && idle < MAX_IDLE_POLLS; polls++) {
    long ended;
    do ended = call(WAIT4, ANY_CHILD, 0, WNOHANG);
    while (ended > 0);
    if (ended < 0) return true;
    idle = is_another_computing() ? 0 : idle + 1;
    call(NANOSLEEP, (long)pause, 0, 0);
  }
  return false;
}

/** Nothing else in the log of a crashed command may say why it has failed. */
static void report_signal(int signal) {
  const char digits[] = {'0' + signal / 10, '0' + signal % 10, '\0'};
  report("conun: signal ");
  report(signal < 10 ? digits + 1 : digits);
  report(" has ended the command\n");
}

static int finish(int status) {
  int signal = status & 0x7f;
  int code = signal == 0 ? status >> 8 : SIGNALLED + signal;
  if (signal != 0) report_signal(signal);
  if (await_others()) return code;
  report("conun: error: the task left a process running, which was ended. Wait for it, or kill it before the end\n");
  leave(code == 0 ? 1 : code);
}

/** Returns the command's exit code, and only if the container has no other process left. */
static int run(char **command, char **environment) {
  const char *name = *command == nullptr ? "" : *command;
  long child = call(CLONE, SIGCHLD, 0, 0);
  if (child < 0) fail(name, "could not be started", CANNOT_RUN);
  if (child == 0) become(name, command, environment);
  // This also collects orphans. Signals need no forwarding, because the worker sends them to the processes that handle them.
  for (;;) {
    int status = 0;
    long ended = call(WAIT4, ANY_CHILD, (long)&status, 0);
    if (ended == child) return finish(status);
    if (ended < 0 && ended != -EINTR) fail(name, "could not be waited for", CANNOT_RUN);
  }
}
