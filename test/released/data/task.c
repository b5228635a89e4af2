// The program of the recorded image, for Linux on x64. It needs no C library, so that the image is small.
// It prints its checkpoint and then its input. An input that begins with "w" and has no checkpoint saves one, and waits.
enum { READ = 0, WRITE = 1, OPEN = 2, PAUSE = 34, EXIT = 60, WRITE_NEW = 0101 };

static long call(long number, long a, long b, long c) {
  __asm__ volatile("syscall" : "+a"(number) : "D"(a), "S"(b), "d"(c) : "rcx", "r11", "memory");
  return number;
}

void _start(void) {
  static char input[64], saved[64];
  long length = call(READ, 0, (long)input, sizeof input);
  long file = call(OPEN, (long)"/checkpoint/state", 0, 0);
  if (file >= 0) call(WRITE, 1, (long)saved, call(READ, file, (long)saved, sizeof saved));
  else if (input[0] == 'w') {
    call(WRITE, call(OPEN, (long)"/checkpoint/state", WRITE_NEW, 0644), (long)"saved ", 6);
    call(PAUSE, 0, 0, 0);
  }
  call(WRITE, 1, (long)input, length);
  call(EXIT, 0, 0, 0);
}
