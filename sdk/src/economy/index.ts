import { useEconomy } from "./abis.ts";

// Importing this entry is what makes these contracts known, so it has an effect; package.json says so.
useEconomy();

export { deploymentEvents, getAllEvents } from "../client/events/deployment.ts";
export { COIN, getAsset, getHolding, requireHolding } from "./assets.ts";
export { describeCall, functionsOf, proposable } from "./calls.ts";
export { economyErrors } from "./errors.ts";
export { type FeeSplit, getFeeSplit, splitFees } from "./fees.ts";
export { getLocks, releaseLocks } from "./locks.ts";
export { formatSalePermit, parseSalePermit, revokeSalePermits, signSalePermit } from "./permit.ts";
export {
  cancelSponsorship,
  donate,
  getProject,
  getProjects,
  getSponsorships,
  payGrants,
  paySponsorship,
  reclaimGrant,
  registerProject,
  setMember,
  sponsorJob,
  suspendProject,
} from "./research.ts";
export { getClaimableRewards, getRewards } from "./rewards.ts";
export {
  type BuyParameters,
  buy,
  claimPurchase,
  collectProceeds,
  getPurchase,
  getSale,
  leastCon,
  type Purchase,
  type Quote,
  quote,
  refundPurchase,
  releaseUnsold,
  type Sale,
} from "./sale.ts";
export { announcePayment, cancelPayment, getBudgets, getPayments, makePayment } from "./treasury.ts";
export { awaitsSale, getVault, getVaults, releaseVault, type Vault, vestedAt } from "./vesting.ts";
export { getVeto, vetoProposal } from "./veto.ts";
export {
  CHOICES,
  castVote,
  delegate,
  executeProposal,
  getProposal,
  getProposals,
  getVotes,
  getWeight,
  propose,
  queueProposal,
  reservedFor,
} from "./votes.ts";
