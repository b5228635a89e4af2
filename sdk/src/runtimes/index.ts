export {
  CONTAINER_STEPS_PER_SECOND,
  type ContainerProgram,
  containerProgramId,
  containerTraits,
  decodeContainerProgram,
  encodeContainerProgram,
  type ImageBlob,
  isContainerProgram,
  MAX_CONTAINER_PROGRAM_BYTES,
  MAX_LAYERS,
  RESOURCE_RANGES,
} from "./container-program.ts";
export { withResources } from "./container-resources.ts";
export {
  CONTAINER_LIMITS,
  type ContainerLimit,
  exceededLimit,
  LOG_TRAILER_BYTES,
  splitLog,
  withLog,
} from "./container-result.ts";
export { describeProgram, type ProgramDescription, WASM_TRAITS } from "./describe.ts";
export { type Guarantee, guaranteeOf } from "./guarantee.ts";
export { GPU_THREADS, timedStepPrice } from "./price.ts";
export type * from "./runtime.ts";
