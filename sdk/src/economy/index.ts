import { useEconomy } from "./abis.ts";

// Importing this entry is what makes these contracts known, so it has an effect; package.json says so.
useEconomy();

export {
  type DeploymentEvent,
  type DeploymentEvents,
  deploymentEvents,
  getAllEvents,
} from "../client/events/deployment.ts";
export type { PaymentStatus, ProposalState, Purpose, SaleStatus } from "../protocol/economy.ts";
export { type Asset, COIN, getAsset, getHolding, requireHolding } from "./assets.ts";
export { type DescribedCall, describeCall, encodeCall, functionsOf, proposable } from "./calls.ts";
export { economyErrors } from "./errors.ts";
export { type FeeShares, type FeeSplit, getFeeSplit, type SplitFees, splitFees } from "./fees.ts";
export * from "./locks.ts";
export * from "./permit.ts";
export * from "./research.ts";
export { type ClaimableReward, getClaimableRewards, getRewards, type Rewards } from "./rewards.ts";
export * from "./sale.ts";
export * from "./treasury.ts";
export * from "./vesting.ts";
export * from "./veto.ts";
export * from "./votes.ts";
