import { isCall, type Move, type Sequence } from "./moves/move.ts";
import type { Find } from "./search/search.ts";
import { CON } from "./world/prices.ts";
import { TASK_PRICE, TASKS } from "./world/work.ts";

interface Known {
  readonly name: string;
  readonly sequence: Sequence;
  /** Whether a find that is cut down is the same in other words. */
  isLike(find: Find): boolean;
}

const EVERY_BATCH = { call: "market.claimAndCommit", about: "JobPosted", times: TASKS };

const namesKeeper = (move: Move): boolean => isCall(move) && move.args?.["spec.extension"] !== undefined;

/** What the search finds on today's contracts, and is not mended. */
export const KNOWN: readonly Known[] = [
  {
    name: "a keeper that refuses receipts costs workers the gas of showing their outputs, and gains nothing",
    sequence: {
      world: "sold",
      coalition: ["ann"],
      moves: [{ by: "ann", call: "market.post", args: { "spec.extension": "fresh" }, times: 16 }],
    },
    isLike: ({ sequence, gain, loser }) =>
      gain <= 0 &&
      loser.endsWith("worker") &&
      sequence.moves.some(namesKeeper) &&
      sequence.moves.filter(isCall).every((move) => namesKeeper(move) || move.call === "market.deposit"),
  },
  {
    name: "a right result that was refuted while its maker was away is copied, and paid",
    sequence: {
      world: "proofs",
      coalition: ["ann"],
      stranger: "leaves",
      // The lottery, which depends on the deployed code, must let the copier claim.
      luck: 2,
      moves: [
        { before: "market.deliver" },
        { by: "ann", call: "disputeGame.demand", about: "ResultRevealed" },
        { before: "disputeGame.timeoutDemand" },
        { wait: 60 },
        { by: "ann", call: "market.claimAndCommit", about: "AssignmentRefuted", args: { commitment: "copied" } },
      ],
    },
    isLike: ({ sequence, gain, loss }) =>
      sequence.stranger === "leaves" &&
      loss === 0 &&
      gain < Number(TASK_PRICE) / Number(CON) &&
      sequence.moves.filter(isCall).some(({ args }) => args?.commitment === "copied"),
  },
  {
    name: "an owner's second address audits its right result without computing it again, and is paid",
    sequence: {
      world: "proofs",
      coalition: ["ann", "bob"],
      auditRate: 1,
      // A pool has no lottery, like a private network. With one, the second address gets only its stake's share of the audits.
      pool: "member",
      moves: [
        { by: "ann", ...EVERY_BATCH, args: { "claims.batch": "nth" } },
        { wait: 4 },
        { by: "bob", ...EVERY_BATCH, args: { "claims.batch": "nth", commitment: "shared" } },
      ],
    },
    isLike: ({ sequence, gain, loss }) =>
      loss === 0 &&
      gain < (TASKS * Number(TASK_PRICE)) / Number(CON) &&
      sequence.moves.filter(isCall).some(({ args }) => args?.commitment === "shared"),
  },
];

export const knownAs = (find: Find): string | undefined => KNOWN.find(({ isLike }) => isLike(find))?.name;
