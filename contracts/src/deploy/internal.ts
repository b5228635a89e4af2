// What the other packages of this repository share. It is not offered to users, and can change in any release.

export { parametersOf } from "../generated/parameters.ts";
export { whyUnfit } from "./chains.ts";
export { codeHash, immutableWords, partOf } from "./code.ts";
export { decisionTo, handoverDecision, overturnDecision, resolverDecision, upgradeDecision } from "./decision.ts";
export { ALLOCATIONS, type Allocation, economyModule, FOUNDATION_CON, SALE_CON } from "./economy.ts";
export { CANCUN_GAS } from "./gas.ts";
export { deployLocalSale } from "./local-economy.ts";
export { conunModule, HIGHEST_STEP_PRICE, moduleFor, timedModule } from "./module.ts";
export { deployNetwork, type Grant, type NetworkPlan, SUPPLY } from "./network.ts";
export { DeploymentFailedError, withInstantBlocks } from "./node.ts";
export {
  type ChainParameters,
  type ConunParameters,
  type FullParameters,
  type GameParameters,
  ROLES,
  withRoles,
} from "./parameters.ts";
export { payCode, payModule } from "./pay.ts";
export { httpProvider, RpcRequestError } from "./provider.ts";
export { artifactOf } from "./resolver.ts";
export { type FoundingCall, type Lock, listOf, type Share, type TakeoverPlan, takeoverCalls } from "./takeover.ts";
export { deployUpgrade, isUpToDate, UpgradeFailedError, upgradeFault } from "./upgrade.ts";
