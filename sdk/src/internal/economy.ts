// What the other packages of this repository share. It is not offered to users, and can change in any release.

export type { Asset } from "../economy/assets.ts";
export { type DescribedCall, encodeCall } from "../economy/calls.ts";
export type { FeeShares } from "../economy/fees.ts";
export type { Lock } from "../economy/locks.ts";
export type { SalePermit, SignedPermit } from "../economy/permit.ts";
export type { Project, Sponsorship } from "../economy/research.ts";
export type { Rewards } from "../economy/rewards.ts";
export type { Budget, Payment } from "../economy/treasury.ts";
export type { Veto } from "../economy/veto.ts";
export type { Choice, Proposal, Proposed, ProposedCall, Votes } from "../economy/votes.ts";
