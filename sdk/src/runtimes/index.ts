export * from "./container-program.ts";
export type * from "./runtime.ts";
