// For parameters with a `seedTick`.
export { timedModule as default } from "../../contracts/src/deploy/module.ts";
