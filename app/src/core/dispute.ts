import type { Dispute, GameState } from "@conun/sdk/internal";
import { ROUND_PARTS } from "@conun/sdk/protocol";

/** Steps in which the machine's traces are counted. */
export const ALL_STEPS: number = 2 ** 40;

/** One round of a dispute: a piece of the program's run, in parts, of which one is picked. */
export interface Round {
  /** From 0. */
  readonly number: number;
  /** Steps of the whole piece. */
  readonly steps: number;
  readonly parts: number;
  /** The first part after which the two sides differ; undefined while nobody has said which. */
  readonly picked: number | undefined;
}

/** The rounds that are done, and the one that is being played. */
export function roundsOf({ picks, state }: Pick<Dispute, "picks" | "state">): readonly Round[] {
  const current = state === "over" && picks.length > 0 ? 0 : 1;
  let steps = ALL_STEPS;
  return ROUND_PARTS.slice(0, picks.length + current).map((parts, number) => {
    const round = { number, steps, parts, picked: picks[number] };
    steps /= parts;
    return round;
  });
}

/** Whose move is waited for; undefined where anybody's will do, and once it is over. */
export function whoseTurn(state: GameState): "worker" | "doubter" | undefined {
  if (state === "challenged" || state === "dividing") return "worker";
  return state === "picking" ? "doubter" : undefined;
}

/** What a dispute is to its reader in a word: it picks sentence, colour and shape. */
export type Outcome = "open" | "wrong" | "right" | "silent" | "dropped" | "void";

export function outcomeOf({ end }: Pick<Dispute, "end">): Outcome {
  if (end === undefined) return "open";
  if (end.how === "cancelled") return "void";
  if (end.how === "timeout") return end.doubterWon ? "silent" : "dropped";
  return end.doubterWon || end.how === "refutedElsewhere" ? "wrong" : "right";
}

const LIGHT = { steps: 200_000_000, programBytes: 8_000_000 } as const;

/** Whether a browser computes the task again in a few seconds: nobody has to be asked first. */
export const isLight = ({ steps, programBytes = 0 }: Pick<Dispute, "steps" | "programBytes">): boolean =>
  steps !== undefined && steps <= LIGHT.steps && programBytes <= LIGHT.programBytes;
