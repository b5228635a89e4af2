import { id } from "ethers";
import type { Hex } from "../protocol/primitives.ts";

/** The `programId` of a market job whose tasks are statements of a scheduler's usage. */
export const STATEMENT_PROGRAM = id("conun.statement") as Hex;
