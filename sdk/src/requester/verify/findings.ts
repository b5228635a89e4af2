import type { ResultLeaf } from "@conun/vm";
import { isMisbilled } from "../../protocol/billing.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type JobId, NOBODY, type ResultRoot } from "../../protocol/primitives.ts";
import type { BatchState } from "../../protocol/state.ts";
import type { WrongResult } from "./options.ts";

/** What is known against a root. */
interface Finding {
  /** Positions of wrong tasks. */
  readonly positions: readonly number[];
  readonly truth: ReadonlyMap<number, ResultLeaf>;
  /** Set if the root is right: only holders that bill other steps than `truth` has are wrong. */
  readonly isRight?: boolean;
}

/** The roots of a job that were found wrong or computed in full, and which of their holders were reported. */
export class Findings {
  readonly #jobId: JobId;
  readonly #spec: JobSpec;
  /** By `batch root`. */
  readonly #findings = new Map<string, Finding>();
  /** As `batch slot turn`. */
  readonly #reported = new Set<string>();

  constructor(jobId: JobId, spec: JobSpec) {
    this.#jobId = jobId;
    this.#spec = spec;
  }

  add(batch: bigint, root: ResultRoot, finding: Finding): void {
    const key = `${batch} ${root}`;
    if (finding.positions.length > 0 || !this.#findings.has(key)) this.#findings.set(key, finding);
  }

  /** The wrong results of a batch that were not given before. A later worker may reveal a root that is known to be wrong. */
  takeNew({ batch, firstTask, assignments }: BatchState): WrongResult[] {
    return assignments.flatMap(({ slot, turn, owner, status, resultRoot: root, totalSteps }) => {
      const finding = this.#findings.get(`${batch} ${root}`);
      const key = `${batch} ${slot} ${turn}`;
      if (root === undefined || finding === undefined || this.#reported.has(key)) return [];
      const { positions, truth, isRight = false } = finding;
      if (isRight && !isMisbilled(totalSteps, [...truth.values()])) return [];
      this.#reported.add(key);
      const wrong = isRight ? [0n] : positions.map(BigInt);
      return {
        ...{ jobId: this.#jobId, batch, slot, turn, owner, root, truth, wrong },
        tasks: positions.map((position) => Number(firstTask) + position),
        isContestable: status === "revealed" && this.#spec.resolver !== NOBODY && wrong.length > 0,
        ...(isRight && { isMisbilled: true }),
      };
    });
  }
}
