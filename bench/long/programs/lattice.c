// A lattice of coupled logistic maps. It is chaotic, so one wrong bit changes every later line of the output.
// Reads the number of epochs, and prints a digest of the state after each.
#include <stdint.h>
#include <stdio.h>
#include <string.h>

enum { SIDE = 256, SWEEPS = 1000 };
static double state[SIDE + 2][SIDE + 2], mapped[SIDE + 2][SIDE + 2];

static void sweep(void) {
  for (int y = 1; y <= SIDE; y++)
    for (int x = 1; x <= SIDE; x++) mapped[y][x] = 3.99 * state[y][x] * (1 - state[y][x]);
  for (int y = 1; y <= SIDE; y++)
    for (int x = 1; x <= SIDE; x++)
      state[y][x] = 0.9 * mapped[y][x] + 0.025 * (mapped[y - 1][x] + mapped[y + 1][x] + mapped[y][x - 1] + mapped[y][x + 1]);
}

static uint64_t digest(void) {
  uint64_t hash = 14695981039346656037u, bits;
  for (int y = 1; y <= SIDE; y++)
    for (int x = 1; x <= SIDE; x++) {
      memcpy(&bits, &state[y][x], sizeof bits);
      hash = (hash ^ bits) * 1099511628211u;
    }
  return hash;
}

int main(void) {
  int epochs;
  if (scanf("%d", &epochs) != 1) return 1;
  for (int y = 1; y <= SIDE; y++)
    for (int x = 1; x <= SIDE; x++) state[y][x] = (1 + (y * 7919 + x * 104729) % 997) / 1000.0;
  for (int epoch = 0; epoch < epochs; epoch++) {
    for (int i = 0; i < SWEEPS; i++) sweep();
    printf("%d %016llx\n", epoch, (unsigned long long)digest());
  }
}
