import { type BytesLike, toHex } from "@conun/vm";
import { RESULT_KINDS, type ResultKind, toBytes } from "@conun/vm/internal";
import type { TaskLimits } from "../../protocol/market.ts";
import type { Hex, ProgramId } from "../../protocol/primitives.ts";
import type { TxReceipt } from "../../transactions/record.ts";
import type { Client } from "../client.ts";
import { type ReadOptions, readContract } from "../read.ts";
import { type WriteOptions, writeContract } from "../write.ts";
import { type Bound, bindActions } from "./roles.ts";

/** Parameters of {@link getInitialState}. */
export interface GetInitialStateParameters extends ReadOptions {
  readonly programId: ProgramId;
  /** Root of the task's input region: `inputRoot` of `@conun/vm`. */
  readonly inputRoot: Hex;
  /** The job's limits. */
  readonly limits: TaskLimits;
  /** The program's image and the input's tree: `initialOpening` of `@conun/vm` makes it. */
  readonly opening: BytesLike;
}

/**
 * Hash of the state in which a task starts, as the contract that judges steps derives it.
 * @throws ConunError `MACHINE_UNKNOWN`, ContractErrors `ProgramUnknown`, `InputUnknown`, `TapeTooShort`, `TapeTooLong`.
 * @example const state = await getInitialState(client, { programId, inputRoot, limits, opening });
 */
export function getInitialState(client: Client, parameters: GetInitialStateParameters): Promise<Hex> {
  const args = { ...parameters, opening: toHex(toBytes(parameters.opening)) };
  return readContract(client, "machine", "initialState", args, parameters);
}

/** A step of a program on the machine, and what shows it. */
export interface ShownStep {
  readonly programId: ProgramId;
  /** Hash of the state before the step. */
  readonly state: Hex;
  /** The step proof, what the step needs of that state: `proveStep` of `@conun/vm` makes it. */
  readonly tape: BytesLike;
}

const stepArguments = ({ programId, state, tape }: ShownStep) => ({ programId, state, tape: toHex(toBytes(tape)) });

/**
 * The state that follows, as the contract that judges steps carries the step out.
 * @throws ConunError `MACHINE_UNKNOWN`, ContractErrors `ProgramUnknown`, `StateUnknown` and those of a malformed step proof.
 * @example
 * const tape = proveStep(machine); // a Machine of @conun/vm, stopped before the step
 * const next = await getNextState(client, { programId, state: toHex(machine.stateRoot()), tape });
 */
export function getNextState(client: Client, parameters: ReadOptions & ShownStep): Promise<Hex> {
  return readContract(client, "machine", "step", stepArguments(parameters), parameters);
}

/** Parameters of {@link getOutcome}. */
export interface GetOutcomeParameters extends ReadOptions {
  /** Hash of a state that has ended. */
  readonly state: Hex;
  /** The job's limit of steps. */
  readonly stepLimit: bigint;
  /** The registers, the machine's globals and the output's tree: `outcomeOpening` of `@conun/vm` makes it. */
  readonly opening: BytesLike;
}

/** What {@link getOutcome} gives: the fields of a result leaf. */
export interface GetOutcomeReturn {
  readonly kind: ResultKind;
  /** Exit code if halted, `TrapReason` if trapped. */
  readonly code: number;
  readonly outputRoot: Hex;
  /** Bytes. */
  readonly outputLength: bigint;
  /** Units of the meter. */
  readonly steps: bigint;
}

/**
 * What a state that has ended says of its task, as the contract that judges steps reads it.
 * @throws ConunError `MACHINE_UNKNOWN`, ContractErrors `NotEnded`, `StateUnknown` and those of a malformed opening.
 * @example const { kind, code, steps } = await getOutcome(client, { state, stepLimit, opening });
 */
export async function getOutcome(client: Client, parameters: GetOutcomeParameters): Promise<GetOutcomeReturn> {
  const args = { ...parameters, opening: toHex(toBytes(parameters.opening)) };
  const found = await readContract(client, "machine", "outcome", args, parameters);
  return { ...found, kind: found.kind === RESULT_KINDS.halted ? "halted" : "trapped" };
}

/** What {@link verifyStep} gives. */
export interface VerifyStepReturn {
  /** Hash of the state after the step, as the contract found it. */
  readonly next: Hex;
  readonly receipt: TxReceipt;
}

/**
 * Has the contract that judges steps carry out a step in a transaction, and reads what it found in that block. Nothing
 * on the chain changes: it shows what a judgement costs, gas and all. {@link getNextState} asks without a transaction.
 * @throws ConunError `SIGNER_MISSING`, `MACHINE_UNKNOWN`, and as {@link getNextState}.
 * @example
 * const { next, receipt } = await verifyStep(client, { programId, state, tape });
 * console.log(next, receipt.gasUsed);
 */
export async function verifyStep(client: Client, parameters: WriteOptions & ShownStep): Promise<VerifyStepReturn> {
  const { receipt } = await writeContract(client, "machine", "step", stepArguments(parameters), parameters);
  const { programId, state, tape, signal } = parameters;
  const next = await getNextState(client, { programId, state, tape, signal, block: receipt.blockNumber });
  return { next, receipt };
}

const actions = { getInitialState, getNextState, getOutcome, verifyStep };

/** All actions of the machine that judges steps with the client filled in. */
export function machineActions(client: Client): Bound<typeof actions> {
  return bindActions(client, actions);
}
