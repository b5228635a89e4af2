/** Sets up CONUN on a chain. It carries bytecode and runs in Node only. */
export { parametersOf } from "../generated/parameters.ts";
export { whyUnfit } from "./chains.ts";
export { codeHash, immutableWords, partOf } from "./code.ts";
export {
  type Decision,
  decisionTo,
  handoverDecision,
  overturnDecision,
  resolverDecision,
  successorDecision,
  upgradeDecision,
} from "./decision.ts";
export { type DeployOptions, deployLocal, deployWith } from "./deploy.ts";
export { ALLOCATIONS, type Allocation, economyModule, FOUNDATION_CON, SALE_CON, saleModule } from "./economy.ts";
export { CANCUN_GAS, measureGas } from "./gas.ts";
export { deployLocalEconomy, deployLocalSale, type LocalSaleOptions } from "./local-economy.ts";
export {
  conunModule,
  HIGHEST_STEP_PRICE,
  moduleFor,
  ownReceiverModule,
  timedModule,
  timedOwnReceiverModule,
} from "./module.ts";
export { deployNetwork, type Grant, type NetworkPlan, SUPPLY } from "./network.ts";
export { DeploymentFailedError, withInstantBlocks } from "./node.ts";
export * from "./parameters.ts";
export { deployLocalPay, payCode, payModule } from "./pay.ts";
export { httpProvider, RpcRequestError } from "./provider.ts";
export { artifactOf, packageArtifacts } from "./resolver.ts";
export { type FoundingCall, type Lock, listOf, type Share, type TakeoverPlan, takeoverCalls } from "./takeover.ts";
export { deployUpgrade, isUpToDate, UpgradeFailedError, type UpgradeOptions, upgradeFault } from "./upgrade.ts";
