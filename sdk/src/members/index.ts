export { drawAllowance } from "../access/allowance.ts";
export { getUsage } from "../access/usage.ts";
export { actAsValidator, isCurrentProof, signerOfProof } from "../access/validator-proof.ts";
export {
  accessHeaders,
  extendInvitation,
  isInvitation,
  secretFor,
  useInvitation,
  withInvitation,
} from "../http/invitations.ts";
export type { NetworkMember } from "../protocol/own-chain.ts";
export type { MemberNotice } from "../rpc/pool.ts";
export { isInvitationRefused, refusalIn } from "../rpc/refusals.ts";
export { membersIn, membersQuestion } from "./contract.ts";
export { type FindOptions, type FoundNetwork, findNetwork, type KnownNetwork } from "./find.ts";
export { followMembers } from "./follow.ts";
export { memberUrl, reachableMembers, servicesOf } from "./list.ts";
export { isPublicChain, upgradesIn } from "./report.ts";
export { isBehind, type Margin, type MemberStatus, marginOf, memberStatus, quorumOf } from "./status.ts";
