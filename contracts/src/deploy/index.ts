/** Sets up CONUN on a chain. It carries bytecode and runs in Node only. */
export { type Decision, successorDecision } from "./decision.ts";
export { type DeployOptions, deployLocal, deployWith } from "./deploy.ts";
export { saleModule } from "./economy.ts";
export { measureGas } from "./gas.ts";
export { deployLocalEconomy, type LocalSaleOptions } from "./local-economy.ts";
export { CHAIN_NAMES, type GasParameters } from "./parameters.ts";
export { deployLocalPay } from "./pay.ts";
