// Multiplies matrices in Q8_0, which is nearly all that a model does. A product of 64 bits is one step, and has room for
// several products of bytes. The sums are whole numbers, so the results are those of ggml's own loop, bit for bit.
#include <algorithm>
#include <cstring>

#include "ggml-impl.h"
#include "llamafile/sgemm.h"
#include "quants.h"
#include "simd-mappings.h"

#define UNROLLED _Pragma("clang loop unroll(full)")

namespace {

// Rows whose weights stay in a processor's cache while their blocks are gone through.
constexpr int ROWS = 192;

// One block of each of some rows of weights, the same block of the columns, and the sums that their products are added to.
struct Slice {
  const block_q8_0 *weights, *columns;
  float *sums;
  int rows, rowStride, columnStride, sumStride;
};

// For one token. (a + b * 2^32) * (x * 2^40 + y * 2^8) has a * x + b * y from bit 40 on, with weights a and b made positive.
__attribute__((noinline)) void oneColumn(const Slice slice) {
  const int8_t *values = slice.columns->qs;
  const float scale = GGML_CPU_FP16_TO_FP32(slice.columns->d);
  uint64_t factors[QK8_0 / 2], start = 1ull << 39;
  UNROLLED for (int pair = 0; pair < QK8_0 / 2; pair++) {
    const uint64_t x = values[pair / 4 * 8 + pair % 4], y = values[pair / 4 * 8 + pair % 4 + 4];
    factors[pair] = ((x << 32) + y) << (pair % 2 ? 0 : 8);
    start -= (x + y) * 128 << 40;
  }
  const block_q8_0 *block = slice.weights;
  for (float *sum = slice.sums; sum != slice.sums + slice.rows; sum++, block += slice.rowStride) {
    uint64_t total = start;
    UNROLLED for (int pair = 0; pair < QK8_0 / 2; pair++) {
      uint64_t word;
      std::memcpy(&word, block->qs + pair / 4 * 8, sizeof word);
      total += ((word ^ 0x8080808080808080) >> (pair & 2) * 8 & 0xff000000ffull << pair % 2 * 8) * factors[pair];
    }
    *sum += (int64_t(total) >> 40) * (GGML_CPU_FP16_TO_FP32(block->d) * scale);
  }
}

// For a prompt. Three columns stand side by side in a word, with the 21 bits each that hold the sum of a block.
template <int WORDS>
__attribute__((noinline)) void manyColumns(const Slice slice) {
  uint64_t factors[WORDS][QK8_0] = {};
  float scales[3 * WORDS];
  UNROLLED for (int column = 0; column < 3 * WORDS; column++) {
    const block_q8_0 &block = slice.columns[column * slice.columnStride];
    scales[column] = GGML_CPU_FP16_TO_FP32(block.d);
    UNROLLED for (int at = 0; at < QK8_0; at++) factors[column / 3][at] += uint64_t(block.qs[at]) << column % 3 * 21;
  }
  const block_q8_0 *block = slice.weights;
  for (float *sum = slice.sums; sum != slice.sums + slice.rows; sum++, block += slice.rowStride) {
    const float scale = GGML_CPU_FP16_TO_FP32(block->d);
    // Each sum begins in the middle of its range, so that none borrows from its neighbour.
    constexpr int64_t MIDDLE = 1 << 20;
    uint64_t totals[WORDS];
    UNROLLED for (int word = 0; word < WORDS; word++) {
      totals[word] = MIDDLE | MIDDLE << 21 | MIDDLE << 42;
      UNROLLED for (int at = 0; at < QK8_0; at++) totals[word] += block->qs[at] * factors[word][at];
    }
    UNROLLED for (int column = 0; column < 3 * WORDS; column++) {
      const int64_t total = totals[column / 3] >> column % 3 * 21 & (2 * MIDDLE - 1);
      sum[column * slice.sumStride] += (total - MIDDLE) * (scale * scales[column]);
    }
  }
}

// Processors fetch ahead what is read in order, and slices are not.
void bringIntoCache(const block_q8_0 *from, int blocks) {
  constexpr int LINE = 64, LINES = 16;
  const volatile char *at = reinterpret_cast<const char *>(from);
  for (int left = blocks * sizeof *from / (LINE * LINES); left > 0; left--, at += LINE * LINES) {
    UNROLLED for (int line = 0; line < LINES; line++) (void)at[line * LINE];
  }
}

}  // namespace

// ggml offers each product to a function of this name before it computes it itself.
bool llamafile_sgemm(const ggml_compute_params *, int64_t rows, int64_t columns, int64_t blocks, const void *left,
                     int64_t rowStride, const void *right, int64_t columnStride, void *result, int64_t sumStride,
                     int leftType, int rightType, int) {
  if (leftType != GGML_TYPE_Q8_0 || rightType != GGML_TYPE_Q8_0) return false;
  float *sums = static_cast<float *>(result);
  for (int column = 0; column < columns; column++) std::fill_n(sums + column * sumStride, rows, 0.f);
  for (int row = 0; row < rows; row += ROWS) {
    const block_q8_0 *weights = static_cast<const block_q8_0 *>(left) + row * rowStride;
    const int height = std::min<int>(ROWS, rows - row);
    bringIntoCache(weights, height * blocks);
    for (int column = 0, width; column < columns; column += width) {
      width = columns - column >= 9 ? 9 : columns - column >= 3 ? 3 : 1;
      const auto add = width == 9 ? manyColumns<3> : width == 3 ? manyColumns<1> : oneColumn;
      for (int block = 0; block < blocks; block++) {
        add({weights + block, static_cast<const block_q8_0 *>(right) + column * columnStride + block,
             sums + column * sumStride + row, height, int(rowStride), int(columnStride), int(sumStride)});
      }
    }
  }
  return true;
}
