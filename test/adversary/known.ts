import { isCall, type Sequence } from "./moves/move.ts";
import type { Find } from "./search/search.ts";

interface Known {
  readonly name: string;
  readonly sequence: Sequence;
  /** Whether a find that is cut down is the same in other words. */
  isLike(find: Find): boolean;
}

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
      sequence.moves.filter(isCall).every(({ args }) => args?.["spec.extension"] !== undefined),
  },
];

export const knownAs = (find: Find): string | undefined => KNOWN.find(({ isLike }) => isLike(find))?.name;
