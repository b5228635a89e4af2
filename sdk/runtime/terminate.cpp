// An exception that nobody catches would leave the module without a word. So the last of all constructors, which is this one
// as it is linked last, runs `main` itself.
#include <cstdlib>
#include <exception>

extern "C" int __main_void();

__attribute__((constructor)) static void runMain() {
  try {
    std::exit(__main_void());
  } catch (...) {
    std::terminate();
  }
}
