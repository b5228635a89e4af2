// The program of the recorded container jobs, for Linux on x64. It needs no C library, so that the image is small.
// It prints and logs the text of /in/sample.txt. A text that begins with "l" also goes to /out/copy, which zeros make too large
// for a task's result.
enum { READ = 0, WRITE = 1, OPEN = 2, EXIT = 60, TRUNCATE = 77, WRITE_NEW = 0101, COPY_BYTES = 11 << 20 };

static long call(long number, long a, long b, long c) {
  __asm__ volatile("syscall" : "+a"(number) : "D"(a), "S"(b), "d"(c) : "rcx", "r11", "memory");
  return number;
}

void _start(void) {
  static char text[64];
  long length = call(READ, call(OPEN, (long)"/in/sample.txt", 0, 0), (long)text, sizeof text);
  call(WRITE, 1, (long)text, length);
  call(WRITE, 2, (long)text, length);
  if (text[0] == 'l') {
    long copy = call(OPEN, (long)"/out/copy", WRITE_NEW, 0644);
    call(WRITE, copy, (long)text, length);
    call(TRUNCATE, copy, COPY_BYTES, 0);
  }
  call(EXIT, length <= 0, 0, 0);
}
