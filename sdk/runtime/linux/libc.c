// Functions whose results the C standard leaves open, with the results that they have on Linux (glibc), and `freopen`.
// They are weak, so a program may define its own.
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define WEAK __attribute__((weak))

// An additive generator: each word is the sum of those 3 and 31 places before it.
enum { WORDS = 31, SHORT_LAG = 3, DISCARDED = 310 };
static uint32_t words[WORDS];
static int position = -1;

static void seed_with(unsigned seed);

static int next_random(void) {
  if (position < 0) seed_with(1);
  uint32_t added = words[position];
  int target = position < WORDS - SHORT_LAG ? position + SHORT_LAG : position + SHORT_LAG - WORDS;
  if (++position == WORDS) position = 0;
  return (words[target] += added) >> 1;
}

static void seed_with(unsigned seed) {
  words[0] = seed ? seed : 1;
  for (int index = 1; index < WORDS; index++) {
    int64_t word = 16807LL * (int32_t)words[index - 1] % INT32_MAX;
    words[index] = word < 0 ? word + INT32_MAX : word;
  }
  position = 0;
  for (int count = 0; count < DISCARDED; count++) next_random();
}

WEAK int rand(void) { return next_random(); }
WEAK long random(void) { return next_random(); }
WEAK void srand(unsigned seed) { seed_with(seed); }
WEAK void srandom(unsigned seed) { seed_with(seed); }

WEAK int rand_r(unsigned *state) {
  unsigned result = 0;
  for (int part = 0; part < 3; part++) {
    *state = *state * 1103515245 + 12345;
    result = result << 10 ^ (*state >> 16 & (part == 0 ? 2047 : 1023));
  }
  return result;
}

typedef int (*Compare)(const void *, const void *);

static void merge_sort(char *items, size_t count, size_t size, Compare compare, char *scratch) {
  if (count < 2) return;
  char *left = items, *middle = items + count / 2 * size, *right = middle, *end = items + count * size, *to = scratch;
  merge_sort(left, count / 2, size, compare, scratch);
  merge_sort(right, count - count / 2, size, compare, scratch);
  for (; left < middle && right < end; to += size) {
    if (compare(left, right) <= 0) memcpy(to, left, size), left += size;
    else memcpy(to, right, size), right += size;
  }
  memcpy(to, left, middle - left);
  memcpy(items, scratch, right - items);
}

static int compare_with(const void *one, const void *other, void *compare) { return ((Compare)compare)(one, other); }
void qsort_r(void *, size_t, size_t, int (*)(const void *, const void *, void *), void *);

// Equal items keep their order, unless memory runs out.
WEAK void qsort(void *items, size_t count, size_t size, Compare compare) {
  char *scratch = malloc(count * size);
  if (scratch) merge_sort(items, count, size, compare, scratch);
  else qsort_r(items, count, size, compare_with, (void *)compare);
  free(scratch);
}

// The start of FILE in the C library of the pinned compiler.
struct stream {
  unsigned flags;
  unsigned char *rpos, *rend;
  void *close;
  unsigned char *wend, *wpos, *wbase;
  void *read, *write, *seek;
  unsigned char *buffer;
  size_t size;
  void *previous, *next;
  int fd;
};
enum { PERMANENT = 1 };

// The library's version renumbers a descriptor, which fails for the standard streams. This one swaps descriptors.
WEAK FILE *freopen(const char *path, const char *mode, FILE *file) {
  fflush(file);
  if (!path) return file;
  FILE *opened = fopen(path, mode);
  if (!opened) return fclose(file), NULL;
  struct stream *to = (struct stream *)file, *from = (struct stream *)opened, old = *to;
  *to = (struct stream){(old.flags & PERMANENT) | from->flags, .close = from->close, .read = from->read, .write = from->write,
                        .seek = from->seek, old.buffer, old.size, old.previous, old.next, from->fd};
  from->fd = old.fd > 2 ? old.fd : -1;
  fclose(opened);
  return file;
}

// The library would write the first line at once, as if to a terminal.
__attribute__((constructor(101))) static void buffer_stdout(void) { setvbuf(stdout, NULL, _IOFBF, 0); }
