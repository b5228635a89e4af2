// The program of the recorded lab's container jobs, for Linux on x64. It needs no C library, so that the image is small.
// It logs its input, and prints its checkpoint and then its input. An input that begins with "f" fails. One that begins with "w"
// and has no checkpoint prints a line, saves a checkpoint, and waits.
enum { READ = 0, WRITE = 1, OPEN = 2, CLOSE = 3, PAUSE = 34, EXIT = 60, WRITE_NEW = 0101 };

static long call(long number, long a, long b, long c) {
  __asm__ volatile("syscall" : "+a"(number) : "D"(a), "S"(b), "d"(c) : "rcx", "r11", "memory");
  return number;
}

void _start(void) {
  static char input[64], saved[64];
  long length = call(READ, 0, (long)input, sizeof input);
  call(WRITE, 2, (long)input, length);
  long file = call(OPEN, (long)"/checkpoint/state", 0, 0);
  if (file >= 0) call(WRITE, 1, (long)saved, call(READ, file, (long)saved, sizeof saved));
  else if (input[0] == 'w') {
    call(WRITE, 1, (long)"first run\n", 10);
    file = call(OPEN, (long)"/checkpoint/state", WRITE_NEW, 0644);
    call(WRITE, file, (long)"saved ", 6);
    call(CLOSE, file, 0, 0);
    call(PAUSE, 0, 0, 0);
  }
  call(WRITE, 1, (long)input, length);
  call(EXIT, input[0] == 'f' ? 3 : 0, 0, 0);
}
