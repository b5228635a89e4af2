// What CMake would write.
#pragma once
#define FAST_BUILD
#define CUPDLP_CPU
#define CMAKE_BUILD_TYPE "Release"
#define HIGHS_NO_DEFAULT_THREADS
#define HIGHS_HAVE_BUILTIN_CLZ
#define HIGHS_GITHASH "n/a"
#define HIGHS_VERSION_MAJOR 1
#define HIGHS_VERSION_MINOR 16
#define HIGHS_VERSION_PATCH 1
