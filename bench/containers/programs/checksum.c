// Prints a hash of its input that takes 20 passes to compute.
#include <stdint.h>
#include <stdio.h>

static unsigned char data[16 << 20];

int main(void) {
  size_t length = fread(data, 1, sizeof data, stdin);
  uint64_t hash = 14695981039346656037u;
  for (int pass = 0; pass < 20; pass++)
    for (size_t i = 0; i < length; i++) hash = (hash ^ data[i]) * 1099511628211u;
  printf("%016llx\n", (unsigned long long)hash);
}
