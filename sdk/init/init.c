// Process 1 of an image with a command: runs its arguments as a child, and then exits as that does or takes further tasks:
// docs/design/containers.md, "Reuse". It needs no file of the image, not even a C library.
#include "channel.h"
#include "command.h"
#include "folders.h"
#include "kernel-state.h"

/** With this exit code, the worker runs the task again in a new container. */
enum { RUN_AGAIN = SIGNALLED + 9 };

/** Whether the worker has further tasks for this program. Commands do not get the variable that says so. */
static bool take_offer(char **environment) {
  char **entry = find_variable(environment, "CONUN_REUSE=command");
  if (*entry == nullptr) return false;
  for (; *entry != nullptr; entry++) entry[0] = entry[1];
  return true;
}

/** All seeds have the same length. */
static bool replace_seed(char **environment, const char *seed) {
  char *entry = *find_variable(environment, "CONUN_SEED=");
  if (entry == nullptr) return false;
  char *value = entry + span(entry, '=') + 1;
  if (span(value, '\0') != span(seed, '\0')) return false;
  copy(value, seed, span(seed, '\0'));
  return true;
}

/** Later tasks would find the first one's words in /proc/1/cmdline. */
static void erase(char **words) {
  for (; *words != nullptr; words++) {
    for (char *letter = *words; *letter != '\0'; letter++) *letter = '\0';
  }
}

/** Runs tasks until one leaves something that cannot be undone, and returns the exit code of that one. */
static int serve(char **first_command, char **environment) {
  const uint64_t state = kernel_state();
  const struct pipe output = record_pipe(STDOUT);
  const struct pipe errors = record_pipe(STDERR);
  int code = run(first_command, environment);
  erase(first_command);
  while (kernel_state() == state && leave_folders() && reply(code)) {
    struct request request;
    if (!receive(&request) || !replace_seed(environment, request.seed)) return RUN_AGAIN;
    if (!clean_folders(BEFORE_NEXT_TASK) || !restore_pipe(output) || !restore_pipe(errors)) return RUN_AGAIN;
    code = run(request.command, environment);
  }
  return code;
}

/** The stack begins with the number of arguments. They and the variables follow, as lists that end with a null pointer. */
[[noreturn]] void start(long *stack) {
  char **command = (char **)stack + 2;
  char **environment = command + stack[0];
  bool can_serve = take_offer(environment) && open_channel() && record_folders();
  leave(can_serve ? serve(command, environment) : run(command, environment));
}
