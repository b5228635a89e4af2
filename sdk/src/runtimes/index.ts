export {
  CONTAINER_STEPS_PER_SECOND,
  containerProgramId,
  containerTraits,
  decodeContainerProgram,
  encodeContainerProgram,
  isContainerProgram,
  MAX_CONTAINER_PROGRAM_BYTES,
  MAX_LAYERS,
  RESOURCE_RANGES,
} from "./container-program.ts";
export { withResources } from "./container-resources.ts";
export { CONTAINER_LIMITS, exceededLimit, LOG_TRAILER_BYTES, splitLog, withLog } from "./container-result.ts";
export { describeProgram, WASM_TRAITS } from "./describe.ts";
export { type Guarantee, guaranteeOf } from "./guarantee.ts";
export { GPU_THREADS, timedStepPrice } from "./price.ts";
export type { ProgramTraits, Runtime } from "./runtime.ts";
