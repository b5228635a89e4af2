export { FormatError, VmError } from "./errors.ts";
export {
  type AssignmentId,
  type BytesLike,
  type Commitment,
  concat,
  equalBytes,
  type Hex,
  type JobId,
  type ProgramId,
  toBytes,
  toHex,
} from "./formats/bytes.ts";
export {
  CHECKPOINT_TRAILER_BYTES,
  type Checkpoint,
  checkpointPart,
  checkpointParts,
  hasResumeSeed,
  isSuspended,
  leastSegmentSteps,
  linkRoots,
  MAX_CHECKPOINT_BYTES,
  printedSoFar,
  RESUME_SEED,
  readCheckpoint,
  resumeInput,
  resumeOffset,
  resumePrefix,
  SegmentExit,
} from "./formats/checkpoint.ts";
export { type AssignmentKey, assignmentId, type CommitmentOpening, commitment, jobId } from "./formats/ids.ts";
export {
  INPUT_HEADER_BYTES,
  inputRegion,
  type ParsedInput,
  parseInputRegion,
  type TaskInput,
  taskSeed,
} from "./formats/input.ts";
export {
  MACHINE_LIMITS,
  MACHINE_VERSION,
  type MachineLimits,
  QUICK_START_STEPS,
  WASM_PAGE_BYTES,
} from "./formats/limits.ts";
export { limitsHash, programId } from "./formats/program.ts";
export { TAGS, tag } from "./formats/tags.ts";
export { keccak } from "./hash/keccak.ts";
export type { Origin, Origins } from "./instrument/origins.ts";
export { TRACE_STEPS } from "./machine/encoding.ts";
export { FastMachine } from "./machine/fast/machine.ts";
export type { FastSnapshot } from "./machine/fast/snapshot.ts";
export type { Image, LoweredFunction } from "./machine/image.ts";
export { Machine, type MachineSnapshot } from "./machine/interpreter/machine.ts";
export { functionAt, originOf, type TracedStep, traceStep } from "./machine/interpreter/trace.ts";
export { lower } from "./machine/lower/lower.ts";

export { foldMemory, programWith, type StepProofRoots, stepProofRoots } from "./machine/proof/fold.ts";
export {
  type CodeChunk,
  codeChunk,
  initialOpening,
  outcomeOpening,
  programOpening,
  proveStep,
} from "./machine/proof/openings.ts";
export {
  readProgramOpening,
  readStepProof,
  type StepProof,
  type StepProofCode,
  type StepProofImage,
  type StepProofLeaf,
} from "./machine/proof/read.ts";
export { type Registers, registersWord } from "./machine/registers.ts";
export { differences, type Outcome, outcomeOf } from "./machine/replay.ts";
export type { AnyMachine, MachineResult, MachineTask, ProvableMachine } from "./machine/task.ts";
export { TaskTrace, type TraceEnd, type TraceOptions } from "./machine/trace/task-trace.ts";
export {
  linkUnmetered,
  type PinnedProgram,
  ProgramRefused,
  pin,
  pinWithOrigins,
  type TraceableProgram,
} from "./pin.ts";
export { HostFailure, type HostFailureCode } from "./run/failure.ts";
export {
  type CompiledProgram,
  compileProgram,
  compileProgramAsync,
  Runner,
  type TaskLimits,
  type TaskResult,
} from "./run/runner.ts";
export { cpuStopwatch } from "./run/stopwatch.ts";
export { EXPORTS, HOST_MODULE, HOST_WORDS } from "./shim/host.ts";
export { isResumable, resumable, withoutCheckpoints } from "./suspend/marker.ts";
export { ContainerTrap, Status, TrapReason, trapName } from "./trap.ts";
export { treeDepth, verifyPath, zeroSubtree } from "./trees/binary.ts";
export {
  CHUNK_BYTES,
  ChunkTree,
  chunkCount,
  type RegionChunk,
  type RegionKind,
  regionChunk,
  rootOfChunk,
} from "./trees/chunks.ts";
export { outputRootOfParts, RESULT_GROUP, resultRootOfGroups } from "./trees/incremental.ts";
export { inputRoot, inputRoots, outputRoot, outputRoots, regionDepth } from "./trees/region.ts";
export {
  RESULT_KINDS,
  type ResultKind,
  type ResultLeaf,
  type ResultProof,
  type ResultTree,
  resultLeafHash,
  resultRoot,
  resultTree,
  type SumNode,
  verifyResult,
} from "./trees/results.ts";
export {
  chunkRoot,
  type TaskProof,
  type TasksShape,
  TasksTree,
  taskPath,
  tasksRoot,
  tasksRootOfChunks,
  verifyTask,
} from "./trees/tasks.ts";
export { type ProgramInfo, type ValidationReport, validate } from "./validate.ts";
export type { Problem } from "./validate-hints.ts";
