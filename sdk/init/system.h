// What a C library would provide.
#pragma once
#include <stddef.h>
#include <stdint.h>

#if defined(__x86_64__)
enum { READ = 0, WRITE = 1, CLOSE = 3, FCNTL = 72, FLOCK = 73, FLISTXATTR = 196, GETDENTS = 217 };
enum { OPENAT = 257, UNLINKAT = 263, UTIMENSAT = 280, STATX = 332 };
enum { NANOSLEEP = 35, CLONE = 56, EXECVE = 59, EXIT = 60, WAIT4 = 61, SETSID = 112 };
enum { GETPRIORITY = 140, SCHED_GETSCHEDULER = 145, SCHED_GETAFFINITY = 204, IOPRIO_GET = 252 };

__asm__(".globl _start\n"
        "_start: mov %rsp, %rdi\n"
        "call start");

static long call_with_five(long number, long first, long second, long third, long fourth, long fifth) {
  register long r10 __asm__("r10") = fourth;
  register long r8 __asm__("r8") = fifth;
  __asm__ volatile("syscall"
                   : "+a"(number)
                   : "D"(first), "S"(second), "d"(third), "r"(r10), "r"(r8)
                   : "rcx", "r11", "memory");
  return number;
}
#elif defined(__aarch64__)
enum { READ = 63, WRITE = 64, CLOSE = 57, FCNTL = 25, FLOCK = 32, FLISTXATTR = 13, GETDENTS = 61 };
enum { OPENAT = 56, UNLINKAT = 35, UTIMENSAT = 88, STATX = 291 };
enum { NANOSLEEP = 101, CLONE = 220, EXECVE = 221, EXIT = 93, WAIT4 = 260, SETSID = 157 };
enum { GETPRIORITY = 141, SCHED_GETSCHEDULER = 120, SCHED_GETAFFINITY = 123, IOPRIO_GET = 31 };

__asm__(".globl _start\n"
        "_start: mov x0, sp\n"
        "bl start");

static long call_with_five(long number, long first, long second, long third, long fourth, long fifth) {
  register long x8 __asm__("x8") = number;
  register long x0 __asm__("x0") = first;
  register long x1 __asm__("x1") = second;
  register long x2 __asm__("x2") = third;
  register long x3 __asm__("x3") = fourth;
  register long x4 __asm__("x4") = fifth;
  __asm__ volatile("svc 0" : "+r"(x0) : "r"(x8), "r"(x1), "r"(x2), "r"(x3), "r"(x4) : "memory");
  return x0;
}
#endif

enum { ENOENT = 2, EINTR = 4, ENOEXEC = 8, EACCES = 13, ENOTDIR = 20 };
enum { STDIN = 0, STDOUT = 1, STDERR = 2, WORKING_FOLDER = -100, PATH_MAX = 4096 };
enum { SIGCHLD = 17, ANY_CHILD = -1, WNOHANG = 1 };
enum { O_RDONLY = 0, O_WRONLY = 1, O_CLOEXEC = 0x8'0000 };
enum { AT_SYMLINK_NOFOLLOW = 0x100, AT_REMOVEDIR = 0x200, AT_EMPTY_PATH = 0x1000, STATX_BASIC_STATS = 0x7ff };
enum { S_IFMT = 0170000, S_IFDIR = 0040000 };

/** Returns the result of a system call, or its negative error number. */
static long call(long number, long first, long second, long third) {
  return call_with_five(number, first, second, third, 0, 0);
}

[[noreturn]] static void leave(int code) {
  for (;;) call(EXIT, code, 0, 0);
}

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

static bool begins_with(const char *text, const char *prefix) {
  size_t at = 0;
  while (prefix[at] != '\0' && prefix[at] == text[at]) at++;
  return prefix[at] == '\0';
}

static bool is_equal(const char *first, const char *second) {
  return begins_with(first, second) && begins_with(second, first);
}

/** Continues an FNV-1a hash. It detects accidents, and is no defence against a task that seeks a collision. */
static uint64_t hash(uint64_t earlier, const void *bytes, size_t length) {
  for (size_t at = 0; at < length; at++) earlier = (earlier ^ ((const uint8_t *)bytes)[at]) * 0x100'0000'01b3;
  return earlier;
}

static uint64_t hash_number(uint64_t earlier, uint64_t number) { return hash(earlier, &number, sizeof number); }

static constexpr uint64_t EMPTY_HASH = 0xcbf2'9ce4'8422'2325;

static long open_file(long folder, const char *path, long flags) { return call(OPENAT, folder, (long)path, flags); }

static void close_file(long file) { call(CLOSE, file, 0, 0); }

struct moment {
  int64_t seconds;
  uint32_t nanoseconds, reserved;
};

/** The kernel's `struct statx`, which unlike `struct stat` is the same on all processors. */
struct status {
  uint32_t mask, block_size;
  uint64_t attributes;
  uint32_t links, user, group;
  uint16_t mode;
  uint64_t inode, size, blocks, attributes_mask;
  struct moment accessed, created, changed, modified;
  uint64_t unused[16];
};
static_assert(sizeof(struct status) == 256);

/** It follows no link. An empty path stands for the descriptor itself. */
static bool read_status(long folder, const char *path, struct status *status) {
  long flags = AT_SYMLINK_NOFOLLOW | AT_EMPTY_PATH;
  return call_with_five(STATX, folder, (long)path, flags, STATX_BASIC_STATS, (long)status) == 0;
}

struct entry {
  long inode, next;
  unsigned short size;
  char type, name[];
};

struct listing {
  long folder;
  /** The number of bytes in `entries`, or a negative error number. */
  long size;
  long position;
  alignas(struct entry) char entries[2048];
};

static void begin_listing(struct listing *listing, long folder) {
  listing->folder = folder;
  listing->size = 0;
  listing->position = 0;
}

/** Leaves out `.` and `..`. Returns a null pointer at the end, and after an error. */
static const char *next_name(struct listing *listing) {
  for (;;) {
    if (listing->position >= listing->size) {
      listing->size = call(GETDENTS, listing->folder, (long)listing->entries, sizeof listing->entries);
      listing->position = 0;
      if (listing->size <= 0) return nullptr;
    }
    const struct entry *entry = (struct entry *)(listing->entries + listing->position);
    listing->position += entry->size;
    if (!is_equal(entry->name, ".") && !is_equal(entry->name, "..")) return entry->name;
  }
}
