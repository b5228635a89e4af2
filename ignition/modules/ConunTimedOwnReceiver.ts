// For parameters with a `seedTick` that name who receives all protocol fees.
export { timedOwnReceiverModule as default } from "../../contracts/src/deploy/module.ts";
