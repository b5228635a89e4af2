// What clang calls for `setjmp` and `longjmp`, which it makes of exceptions. It reads what is thrown: a buffer, then a value.
#include <stdint.h>

enum { LONGJMP_TAG = 1 };

struct jump {
  void *call;      // tells one call of a function from others
  uint32_t place;  // which `setjmp` of that function, from 1
  struct {
    struct jump *buffer;
    int value;
  } thrown;
};

void __wasm_setjmp(struct jump *buffer, uint32_t place, void *call) { *buffer = (struct jump){call, place}; }

uint32_t __wasm_setjmp_test(struct jump *buffer, void *call) { return buffer->call == call ? buffer->place : 0; }

void __wasm_longjmp(struct jump *buffer, int value) {
  buffer->thrown.buffer = buffer;
  buffer->thrown.value = value ? value : 1;
  __builtin_wasm_throw(LONGJMP_TAG, &buffer->thrown);
}
