export type { AssignmentRef, Pick as PartPick, Segment } from "../protocol/dispute.ts";
export { type GetBondsReturn, getBonds, getDemandPayment, workingCapital } from "./actions/bonds.ts";
export type { Called, ResolverCall, ResolverRead } from "./actions/call.ts";
export {
  answerDemand,
  cancelDemand,
  closeDemand,
  collectDemand,
  demandAfter,
  demandChunk,
  demandChunks,
  getDemandStatus,
  timeoutDemand,
} from "./actions/demands.ts";
export {
  type ChallengeReturn,
  cancelGame,
  challenge,
  challengeAfter,
  collectGame,
  concedeGame,
  divideGame,
  openGame,
  pickAndProve,
  pickPart,
  proveGame,
  timeoutGame,
} from "./actions/games.ts";
export { getLongestQueue, getMoveGas } from "./actions/gas.ts";
export { disputeActions } from "./actions/index.ts";
export {
  getBondCredit,
  getDefender,
  getGameClock,
  getGameParameters,
  getSegmentHash,
  setDefender,
  withdrawBonds,
} from "./actions/resolver.ts";
export { type Answer, answerCode, answerCodeChunk, answerInput, answerOutput, demandId } from "./demand/demand.ts";
export { checkAnswer, shownPath } from "./demand/demand-check.ts";
export { openedPaths, refundDataRequests, searchWithheld } from "./demand/search.ts";
export { getDisputeEvents, trailEvent, watchDisputeEvents } from "./events.ts";
export { collectEvidence, type Evidence, parseEvidence } from "./evidence/evidence.ts";
export { requireEvidence, traceEvidence, verifyEvidence } from "./evidence/evidence-check.ts";
export { type DisputeExplanation, explainDispute } from "./evidence/explain.ts";
export { readGame, revealedResult } from "./evidence/game-record.ts";
export { examine } from "./examine.ts";
export { gameCost } from "./game/cost.ts";
export { follow, NEW_TRAIL } from "./game/follow.ts";
export { firstWrong, leafNode, locate } from "./game/locate.ts";
export { midpointRoot, pickHolds, pickOf } from "./game/midpoints.ts";
export { nextMoves } from "./game/next-moves.ts";
export { leafFields, leafHolds, openingOf } from "./game/opening.ts";
export { MOVE_GAS } from "./game/play.ts";
export { midpointSteps } from "./game/rounds.ts";
export { moveTypedData, openingHash, partWord } from "./game/signing.ts";
export { clockEnd, decodeClock, encodeClock, gameId, segmentHash } from "./game/words.ts";
export { type DisputesFilter, type ListedDispute, listDisputes } from "./list.ts";
export { endedGame } from "./player/played-games.ts";
export { DisputePlayer } from "./player/player.ts";
export type { PlayedGame } from "./player/player-types.ts";
export { claimRefutation, getRestingRewards, getRewardClaim, pledgeRoot, requirePledges } from "./pledges.ts";
export { leafOf, recompute } from "./recompute.ts";
export { gameSolvency } from "./solvency.ts";
export { cachedSource, storageSource } from "./source.ts";
