// Which public node checks another's answer, or audits another owner's result.
import { sampleRate } from "./check-rules.ts";

/** A node that takes tasks at present. */
export interface Candidate<Node> {
  readonly node: Node;
  /** Wei that it would forfeit. */
  readonly collateral: bigint;
}

/**
 * A draw covers at least this share of all collateral; what available nodes lack of it falls to the coordinator. A group with a
 * third of all collateral therefore wins at most half of the draws, even if it makes every other node unavailable.
 */
const LEAST_COVERED = 2 / 3;

/** The chances of one draw. A node takes part in proportion to its collateral, if that exceeds the stake. */
export class CheckerDraw<Node> {
  readonly #stake: bigint;
  readonly #entrants: readonly Candidate<Node>[];
  readonly #weight: number;
  readonly #range: number;

  /**
   * @param stake Wei that a wrong answer can cost.
   * @param isAvailable Whether a node can run the task soon, and has no known tie to the answer.
   */
  constructor(candidates: readonly Candidate<Node>[], stake: bigint, isAvailable: (node: Node) => boolean) {
    this.#stake = stake;
    this.#entrants = candidates.filter(({ collateral, node }) => collateral > stake && isAvailable(node));
    this.#weight = weightOf(this.#entrants);
    this.#range = Math.max(this.#weight, LEAST_COVERED * weightOf(candidates));
  }

  /** Whether a node is sure to be drawn. */
  get isCovered(): boolean {
    return this.#weight > 0 && this.#weight === this.#range;
  }

  /** The chance that the coordinator computes the task: because no node is drawn, or because it samples that node. */
  get ownShare(): number {
    if (this.#weight === 0) return 1;
    const unsampled = ({ collateral }: Candidate<Node>): number =>
      Number(collateral) * (1 - sampleRate(this.#stake, collateral));
    return 1 - this.#entrants.reduce((sum, entrant) => sum + unsampled(entrant), 0) / this.#range;
  }

  /** @param random From 0 to 1. @returns Undefined if the coordinator has to compute the task. */
  pick(random: number): Node | undefined {
    let rest = random * this.#range;
    for (const { collateral, node } of this.#entrants) {
      rest -= Number(collateral);
      if (rest < 0) return node;
    }
    return undefined;
  }
}

const weightOf = (candidates: readonly Candidate<unknown>[]): number =>
  candidates.reduce((sum, { collateral }) => sum + Number(collateral), 0);
