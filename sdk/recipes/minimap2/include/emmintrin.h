// The instructions of SSE that minimap2 uses, as vectors of WebAssembly.
#pragma once
#include <wasm_simd128.h>

typedef v128_t __m128i;

#define _mm_load_si128 wasm_v128_load
#define _mm_loadu_si128 wasm_v128_load
#define _mm_store_si128 wasm_v128_store
#define _mm_storeu_si128 wasm_v128_store
#define _mm_set1_epi8 wasm_i8x16_splat
#define _mm_set1_epi16 wasm_i16x8_splat
#define _mm_set1_epi32 wasm_i32x4_splat
#define _mm_setr_epi32 wasm_i32x4_make
#define _mm_cvtsi32_si128(a) wasm_i32x4_make(a, 0, 0, 0)
#define _mm_extract_epi16 wasm_u16x8_extract_lane
#define _mm_movemask_epi8 wasm_i8x16_bitmask
#define _mm_and_si128 wasm_v128_and
#define _mm_or_si128 wasm_v128_or
#define _mm_andnot_si128(a, b) wasm_v128_andnot(b, a)
// Its masks are results of comparisons: all bits of a lane, or none.
#define _mm_blendv_epi8(a, b, mask) wasm_v128_bitselect(b, a, mask)
#define _mm_add_epi8 wasm_i8x16_add
#define _mm_add_epi32 wasm_i32x4_add
#define _mm_adds_epi16 wasm_i16x8_add_sat
#define _mm_sub_epi8 wasm_i8x16_sub
#define _mm_sub_epi32 wasm_i32x4_sub
#define _mm_subs_epu16 wasm_u16x8_sub_sat
#define _mm_cmpeq_epi8 wasm_i8x16_eq
#define _mm_cmplt_epi8 wasm_i8x16_lt
#define _mm_cmpgt_epi8 wasm_i8x16_gt
#define _mm_cmpgt_epi16 wasm_i16x8_gt
#define _mm_cmpgt_epi32 wasm_i32x4_gt
#define _mm_max_epi8 wasm_i8x16_max
#define _mm_max_epu8 wasm_u8x16_max
#define _mm_max_epi16 wasm_i16x8_max
#define _mm_min_epi8 wasm_i8x16_min
#define _mm_min_epu8 wasm_u8x16_min

// Sixteen bytes in a row out of two vectors.
#define WINDOW(a, b, at)                                                                                       \
  wasm_i8x16_shuffle(a, b, at, at + 1, at + 2, at + 3, at + 4, at + 5, at + 6, at + 7, at + 8, at + 9, at + 10, \
                     at + 11, at + 12, at + 13, at + 14, at + 15)
#define _mm_slli_si128(a, bytes) WINDOW(wasm_i8x16_splat(0), a, 16 - (bytes))
#define _mm_srli_si128(a, bytes) WINDOW(a, wasm_i8x16_splat(0), (bytes))
