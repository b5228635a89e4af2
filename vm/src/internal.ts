// What the other packages of this repository share with the VM. Not for users: it can change in any release.

export { FormatError, VmError } from "./errors.ts";
export { concat, equalBytes, toBytes } from "./formats/bytes.ts";
export {
  CHECKPOINT_TRAILER_BYTES,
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
  resumePrefix,
  SegmentExit,
} from "./formats/checkpoint.ts";
export { INPUT_HEADER_BYTES, type ParsedInput, taskSeed } from "./formats/input.ts";
export { MACHINE_VERSION, QUICK_START_STEPS, WASM_PAGE_BYTES } from "./formats/limits.ts";
export { limitsHash } from "./formats/program.ts";
export { TAGS, tag } from "./formats/tags.ts";
export { keccak } from "./hash/keccak.ts";
export type { Origin } from "./instrument/origins.ts";
export { TRACE_STEPS } from "./machine/encoding.ts";
export type { LoweredFunction } from "./machine/image.ts";
export { originOf } from "./machine/interpreter/trace.ts";
export { foldMemory, programWith } from "./machine/proof/fold.ts";
export { type CodeChunk, codeChunk } from "./machine/proof/openings.ts";
export { readProgramOpening } from "./machine/proof/read.ts";
export { registersWord } from "./machine/registers.ts";
export { TaskTrace, type TraceEnd, type TraceOptions } from "./machine/trace/task-trace.ts";
export { decodeName, encodeName, isInnerPath, isUtf8Name, MAX_NAME_BYTES, printableName } from "./names/encoding.ts";
export {
  LINUX_NAMES,
  type NamedFiles,
  type NameRules,
  NOT_ON_WINDOWS,
  NOT_UNICODE,
  PORTABLE_NAMES,
  renamingLines,
  unusedName,
  withAllowedNames,
  withOriginalNames,
  withSafeNames,
} from "./names/renaming.ts";
export { CLOCK } from "./pack/clock.ts";
export { DIFFERENCES, type DifferenceKind, differenceKind, differenceText } from "./pack/differences.ts";
export { linkUnmetered } from "./pin.ts";
export { remembering } from "./remember.ts";
export { cpuStopwatch } from "./run/stopwatch.ts";
export { EXPORTS, HOST_MODULE } from "./shim/host.ts";
export { withClockStart, withMovableClock } from "./shim/movable-clock.ts";
export { isResumable, resumable, withoutCheckpoints } from "./suspend/marker.ts";
export { type Suspender, useSuspender } from "./suspender.ts";
export { ContainerTrap, Status, trapName } from "./trap.ts";
export { treeDepth, zeroSubtree } from "./trees/binary.ts";
export { CHUNK_BYTES, ChunkTree, chunkCount, type RegionChunk, regionChunk, rootOfChunk } from "./trees/chunks.ts";
export { outputRootOfParts, RESULT_GROUP, resultRootOfGroups } from "./trees/incremental.ts";
export { regionDepth } from "./trees/region.ts";
export { RESULT_KINDS, type ResultKind, resultLeafHash } from "./trees/results.ts";
export { chunkRoot, taskPath, tasksRoot, tasksRootOfChunks } from "./trees/tasks.ts";
export { validate } from "./validate.ts";
