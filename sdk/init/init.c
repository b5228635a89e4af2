// Process 1 of a saved image: runs its arguments as a child, and exits as that does. It needs no file of the image, not even a C library.
#include <stddef.h>

#if defined(__x86_64__)
enum { READ = 0, WRITE = 1, CLOSE = 3, NANOSLEEP = 35, GETDENTS = 217, OPENAT = 257 };
enum { CLONE = 56, EXECVE = 59, EXIT = 60, WAIT4 = 61, SETSID = 112 };

__asm__(".globl _start\n"
        "_start: mov %rsp, %rdi\n"
        "call start");

/** Returns the result of a system call, or its negative error number. */
static long call(long number, long first, long second, long third) {
  register long fourth __asm__("r10") = 0;
  __asm__ volatile("syscall"
                   : "+a"(number)
                   : "D"(first), "S"(second), "d"(third), "r"(fourth)
                   : "rcx", "r11", "memory");
  return number;
}
#elif defined(__aarch64__)
enum { OPENAT = 56, CLOSE = 57, GETDENTS = 61, READ = 63, WRITE = 64, NANOSLEEP = 101 };
enum { EXIT = 93, SETSID = 157, CLONE = 220, EXECVE = 221, WAIT4 = 260 };

__asm__(".globl _start\n"
        "_start: mov x0, sp\n"
        "bl start");

/** Returns the result of a system call, or its negative error number. */
static long call(long number, long first, long second, long third) {
  register long x8 __asm__("x8") = number;
  register long x0 __asm__("x0") = first;
  register long x1 __asm__("x1") = second;
  register long x2 __asm__("x2") = third;
  register long x3 __asm__("x3") = 0;
  __asm__ volatile("svc 0" : "+r"(x0) : "r"(x8), "r"(x1), "r"(x2), "r"(x3) : "memory");
  return x0;
}
#endif

enum { ENOENT = 2, EINTR = 4, ENOEXEC = 8, EACCES = 13, ENOTDIR = 20 };
enum { CANNOT_RUN = 126, NOT_FOUND = 127, SIGNALLED = 128 };
enum { STDERR = 2, SIGCHLD = 17, ANY_CHILD = -1, WNOHANG = 1, PATH_MAX = 4096 };
// Built images wait as long: sdk/src/node/images/lingering.ts.
enum { POLL_NANOSECONDS = 20'000'000, MAX_IDLE_POLLS = 50, MAX_POLLS = 3000 };

/** The number of characters before the first `end`, or of all. */
static size_t span(const char *text, char end) {
  size_t length = 0;
  while (text[length] != '\0' && text[length] != end) length++;
  return length;
}

/** Returns the end of the copy. */
static char *copy(char *target, const char *source, size_t length) {
  for (size_t at = 0; at < length; at++) target[at] = source[at];
  return target + length;
}

[[noreturn]] static void leave(int code) {
  for (;;) call(EXIT, code, 0, 0);
}

static void report(const char *text) { call(WRITE, STDERR, (long)text, span(text, '\0')); }

[[noreturn]] static void fail(const char *name, const char *reason, int code) {
  report("conun: error: the command \"");
  report(name);
  report("\" ");
  report(reason);
  report("\n");
  leave(code);
}

static const char *search_path(char **environment) {
  const char *prefix = "PATH=";
  for (; *environment != nullptr; environment++) {
    size_t at = 0;
    while (prefix[at] != '\0' && prefix[at] == (*environment)[at]) at++;
    if (prefix[at] == '\0') return *environment + at;
  }
  return "";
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

[[noreturn]] static void run(const char *name, char **command, char **environment) {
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
  long file = call(OPENAT, proc, (long)text, 0);
  long end = call(READ, file, (long)text, sizeof text);
  call(CLOSE, file, 0, 0);
  for (long at = end - 3; at > 0; at--) {
    if (text[at] == ')') return text[at + 2] == 'R' || text[at + 2] == 'D';
  }
  return false;
}

static bool is_another_computing() {
  struct entry {
    long inode, next;
    unsigned short size;
    char type, name[];
  };
  alignas(struct entry) char entries[4096];
  long proc = call(OPENAT, 0, (long)"/proc", 0);
  bool found = false;
  for (long size; !found && (size = call(GETDENTS, proc, (long)entries, sizeof entries)) > 0;) {
    for (long at = 0; !found && at < size; at += ((struct entry *)(entries + at))->size) {
      const char *id = ((struct entry *)(entries + at))->name;
      bool is_other_process = id[0] >= '1' && id[0] <= '9' && (id[0] != '1' || id[1] != '\0');
      found = is_other_process && is_computing(proc, id);
    }
  }
  call(CLOSE, proc, 0, 0);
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

[[noreturn]] static void finish(int code) {
  if (await_others()) leave(code);
  report("conun: error: the task left a process running, which was ended. Wait for it, or kill it before the end\n");
  leave(code == 0 ? 1 : code);
}

/** The stack begins with the number of arguments. They and the variables follow, as lists that end with a null pointer. */
[[noreturn]] void start(long *stack) {
  char **command = (char **)stack + 2;
  char **environment = command + stack[0];
  const char *name = *command == nullptr ? "" : *command;
  long child = call(CLONE, SIGCHLD, 0, 0);
  if (child < 0) fail(name, "could not be started", CANNOT_RUN);
  if (child == 0) run(name, command, environment);
  // This also collects orphans. Signals need no forwarding, because the worker sends them to the processes that handle them.
  for (;;) {
    int status = 0;
    long ended = call(WAIT4, ANY_CHILD, (long)&status, 0);
    int signal = status & 0x7f;
    if (ended == child) finish(signal == 0 ? status >> 8 : SIGNALLED + signal);
    if (ended < 0 && ended != -EINTR) fail(name, "could not be waited for", CANNOT_RUN);
  }
}
