/** The parts of the worker that `conun` uses. */

export { employ, raiseCap } from "@conun/sdk/internal/pools";
export { defaultTaskSeconds, refusedByDefault } from "./acceptance.ts";
export { moveStake, planStakeMove } from "./move-stake.ts";
export { deposit } from "./stake.ts";
