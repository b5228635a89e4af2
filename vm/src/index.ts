export {
  type AssignmentId,
  type BytesLike,
  type Commitment,
  type Hex,
  type JobId,
  type ProgramId,
  toHex,
} from "./formats/bytes.ts";
export { type AssignmentKey, assignmentId, type CommitmentOpening, commitment, jobId } from "./formats/ids.ts";
export { inputRegion, parseInputRegion, type TaskInput } from "./formats/input.ts";
export { programId } from "./formats/program.ts";
export type { Origins } from "./instrument/origins.ts";
export { FastMachine } from "./machine/fast/machine.ts";
export type { FastSnapshot } from "./machine/fast/snapshot.ts";
export type { Image } from "./machine/image.ts";
export { Machine, type MachineSnapshot } from "./machine/interpreter/machine.ts";
export { type TracedStep, traceStep } from "./machine/interpreter/trace.ts";
export { lower } from "./machine/lower/lower.ts";
export { type StepProofRoots, stepProofRoots } from "./machine/proof/fold.ts";
export { initialOpening, outcomeOpening, proveStep } from "./machine/proof/openings.ts";
export { readStepProof, type StepProof } from "./machine/proof/read.ts";
export type { Registers } from "./machine/registers.ts";
export { differences, type Outcome, outcomeOf } from "./machine/replay.ts";
export type { AnyMachine, MachineResult, MachineTask, ProvableMachine } from "./machine/task.ts";
export { type PinnedProgram, ProgramRefused, pin, pinWithOrigins, type TraceableProgram } from "./pin.ts";
export { HostFailure, type HostFailureCode } from "./run/failure.ts";
export {
  type CompiledProgram,
  compileProgram,
  compileProgramAsync,
  Runner,
  type TaskLimits,
  type TaskResult,
} from "./run/runner.ts";
export { TrapReason } from "./trap.ts";
export { inputRoot, inputRoots, outputRoot, outputRoots } from "./trees/region.ts";
export {
  type ResultLeaf,
  type ResultProof,
  type ResultTree,
  resultRoot,
  resultTree,
  type SumNode,
  verifyResult,
} from "./trees/results.ts";
export { type TaskProof, type TasksShape, TasksTree, verifyTask } from "./trees/tasks.ts";
