export * from "./container-program.ts";
export * from "./container-result.ts";
export * from "./describe.ts";
export * from "./guarantee.ts";
export * from "./price.ts";
export type * from "./runtime.ts";
