import { id } from "ethers";
import type { Hex } from "./primitives.ts";

/** The `programId` of a market job whose tasks are statements of a scheduler's usage. */
export const STATEMENT_PROGRAM = id("conun.statement") as Hex;

/** Such a job is left out of lists, which have the scheduler's job instead. */
export const isStatementJob = ({ spec }: { readonly spec: { readonly programId: Hex } }): boolean =>
  spec.programId === STATEMENT_PROGRAM;
