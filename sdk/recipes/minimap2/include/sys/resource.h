// minimap2 reports the time and the memory that it has used, which WASI does not tell.
#pragma once
#include <sys/time.h>

struct rusage {
  struct timeval ru_utime, ru_stime;
  long ru_maxrss;
};
#define getrusage(who, usage) (*(usage) = (struct rusage){0})
