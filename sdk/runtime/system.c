// What programs expect of a system, and the library for WASI leaves out.
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

FILE *tmpfile(void) {
  static unsigned count;
  char name[32];
  snprintf(name, sizeof name, "/tmp/tmpfile-%u", count++);
  FILE *file = fopen(name, "w+");
  if (file) unlink(name);
  return file;
}

// There is no shell to run a command.
int system(const char *command) { return command ? (errno = ENOSYS, -1) : 0; }

// With one thread, what it keeps lasts as long as the program.
int __cxa_atexit(void (*)(void *), void *, void *);
int __cxa_thread_atexit(void (*destroy)(void *), void *object, void *module) { return __cxa_atexit(destroy, object, module); }
