/** The parts of the worker that `conun` uses. */

export { defaultTaskSeconds, refusedByDefault } from "./acceptance.ts";
export { moveStake, planStakeMove } from "./move-stake.ts";
export { deposit, employ, raiseCap } from "./stake.ts";
