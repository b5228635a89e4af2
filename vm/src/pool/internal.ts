// What the other packages of this repository share. It is not offered to users, and can change in any release.

export { CodeCache } from "./code-cache.ts";
export { DiskCache } from "./disk-cache.ts";
export type { ExecutedTask } from "./frames.ts";
export { type LoadedProgram, Pool, type RunOptions } from "./pool.ts";
export { TracePool } from "./trace-pool.ts";
export { loweringSeconds, type TracedTask } from "./tracer.ts";
