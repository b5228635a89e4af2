export { CodeCache } from "./code-cache.ts";
export { DiskCache } from "./disk-cache.ts";
export type { ExecutedTask } from "./frames.ts";
export type { Isolation } from "./isolation.ts";
export { createPool, type LoadedProgram, Pool, type PoolOptions, type RunOptions } from "./pool.ts";
export { type PooledTrace, TracePool, type TracePoolOptions } from "./trace-pool.ts";
export { loweringSeconds, type TracedTask } from "./tracer.ts";
