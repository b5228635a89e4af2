export type {
  AssignmentRef,
  DemandEnding,
  DemandKind,
  DemandState,
  Ending,
  Game,
  GameClock,
  GameState,
  LeafFields,
  Opening,
  PathNode,
  Pick as PartPick,
  Segment,
  Side,
} from "../protocol/dispute.ts";
export {
  type GetBondsReturn,
  getBonds,
  getDemandPayment,
  type WorkingCapital,
  workingCapital,
} from "./actions/bonds.ts";
export type { Called, ResolverCall, ResolverRead, ResolverValues } from "./actions/call.ts";
export * from "./actions/demands.ts";
export * from "./actions/games.ts";
export { getLongestQueue, getMoveGas } from "./actions/gas.ts";
export { disputeActions } from "./actions/index.ts";
export * from "./actions/resolver.ts";
export {
  type Answer,
  answerCode,
  answerCodeChunk,
  answerInput,
  answerOutput,
  type Demand,
  demandId,
} from "./demand/demand.ts";
export { checkAnswer, type RevealedRoot, type ShownChunk, shownPath } from "./demand/demand-check.ts";
export * from "./demand/search.ts";
export { type DisputeEventFilter, getDisputeEvents, trailEvent, watchDisputeEvents } from "./events.ts";
export type { Decision } from "./evidence/decision.ts";
export { collectEvidence, type Evidence, parseEvidence } from "./evidence/evidence.ts";
export * from "./evidence/evidence-check.ts";
export { type DisputeEntry, type DisputeExplanation, explainDispute } from "./evidence/explain.ts";
export { type GameRecord, readGame, revealedResult } from "./evidence/game-record.ts";
export { type Examination, type ExamineOptions, examine, type Verdict } from "./examine.ts";
export { gameCost } from "./game/cost.ts";
export { follow, NEW_TRAIL, type Trail, type TrailEvent } from "./game/follow.ts";
export { firstWrong, type Located, leafNode, locate, type ShownPath } from "./game/locate.ts";
export { midpointRoot, pickHolds, pickOf } from "./game/midpoints.ts";
export { nextMoves } from "./game/next-moves.ts";
export { leafFields, leafHolds, openingOf, type ShownTask } from "./game/opening.ts";
export * from "./game/play.ts";
export { midpointSteps } from "./game/rounds.ts";
export * from "./game/signing.ts";
export { clockEnd, decodeClock, encodeClock, gameId, segmentHash } from "./game/words.ts";
export { type DisputesFilter, type ListedDispute, listDisputes } from "./list.ts";
export type { Finding } from "./player/dispute-reader.ts";
export { endedGame, type GameSpan } from "./player/played-games.ts";
export { DisputePlayer } from "./player/player.ts";
export type { GameEnd, Holder, PlayedGame, PlayerEvent, PlayerOptions, SentEvent } from "./player/player-types.ts";
export * from "./pledges.ts";
export { leafOf, type RecomputeProgress, recompute } from "./recompute.ts";
export { type GameSolvency, type GameSolvencyParameters, gameSolvency } from "./solvency.ts";
export {
  cachedSource,
  type DisputeSource,
  type JobMaterial,
  type RunResult,
  type StepTrace,
  storageSource,
} from "./source.ts";
