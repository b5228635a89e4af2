import type { Feature, WasmError } from "./wasm/error.ts";

/** Why a program will not run. */
export interface Problem {
  /** Stable identifier, for example `import-unknown`, `feature-simd`. */
  readonly code: string;
  readonly what: string;
  /** Import, export, or function (name or index) with the byte offset in the module. */
  readonly where: string;
  /** How to build the program so that it runs. */
  readonly hint: string;
}

const WITHOUT = "Build for plain WebAssembly 2.0 without it";

/** How to build without a feature. */
const FEATURE_HINT: Readonly<Record<Feature, string>> = {
  simd: "Write such a vector as a constant.",
  "relaxed-simd":
    "Build without relaxed SIMD: clang -mno-relaxed-simd, Rust RUSTFLAGS=-Ctarget-feature=-relaxed-simd; plain SIMD may stay.",
  threads:
    "Build without threads: target wasm32-wasip1 (not wasm32-wasip1-threads), no -pthread, no shared memory, no atomics; " +
    "a job runs many tasks at once instead.",
  exceptions:
    "Exceptions as thrown by C, C++ and Rust are supported. Link statically, keep no exceptions in tables, and limit rethrown exceptions to 12 bytes of numbers.",
  gc: "Garbage-collected languages must bring their own collector in linear memory; build for wasm32-wasip1 (for example TinyGo, AssemblyScript).",
  "typed-references": `${WITHOUT}: typed function references are not supported; clang and Rust do not need them.`,
  "tail-calls": "Build without tail calls: clang -mno-tail-call, Rust RUSTFLAGS=-Ctarget-feature=-tail-call.",
  memory64: "Build for 32-bit memory: target wasm32, not wasm64 (clang --target=wasm32-wasi).",
  "multi-memory":
    "Build with one memory: drop --enable-multimemory or multi-memory from the linker's and optimiser's flags.",
  "custom-page-sizes": `${WITHOUT}: only pages of 64 KiB are supported.`,
  "wide-arithmetic":
    "Build without wide arithmetic: clang -mno-wide-arithmetic, Rust RUSTFLAGS=-Ctarget-feature=-wide-arithmetic.",
  component:
    "This is a component; a core module is needed: build for wasm32-wasip1 (Rust: --target wasm32-wasip1, not wasip2), or take the core module out of it.",
  checkpoints:
    "A checkpoint holds memory and numbers, but no tables or references. Link statically, or run the program without checkpoints.",
  unknown: `${WITHOUT}.`,
};

/** Code and hint of what is wrong but for features. */
const KINDS = {
  limit: [
    "too-large",
    "Make it smaller: optimise for size (-Os, wasm-opt -Oz), split large functions, move data into the input.",
  ],
  malformed: [
    "malformed",
    "The file is not a complete WebAssembly binary. Check that it is the compiler's output, in binary form, fully copied.",
  ],
  invalid: [
    "invalid",
    "The module does not validate. Rebuild it; check it with wasm-validate; a tool that rewrote it may be at fault.",
  ],
} as const;

/** A problem from an error of the decoder or checker. `place` names the function or "module". */
export function explain({ kind, message, offset, feature = "unknown" }: WasmError, place: string): Problem {
  const where = `${place}, byte ${offset}`;
  if (kind === "unsupported") {
    return { code: `feature-${feature}`, what: `${message} is not supported`, where, hint: FEATURE_HINT[feature] };
  }
  const [code, hint] = KINDS[kind];
  return { code, what: message, where, hint };
}
