import pLimit, { type LimitFunction } from "p-limit";
import type { JobId, ResultRoot } from "../../protocol/primitives.ts";
import { batchOf } from "../../protocol/spec.ts";
import type { JobState } from "../../protocol/state.ts";
import { endedWith } from "../plan/segment-errors.ts";
import type { LongRunState, LongTask, Segment } from "../types/long-run.ts";
import { Findings } from "../verify/findings.ts";
import type { CheckOptions, WrongResult } from "../verify/options.ts";
import { CHECKED_SHARE } from "../verify/sampling.ts";
import { secret } from "../verify/secret.ts";
import { UnusedSegments } from "./unused-segments.ts";

interface Parts extends Pick<CheckOptions, "share" | "liars" | "run" | "onWrong"> {
  /** Its results have spot checks of their own. */
  readonly firstJob: JobId;
  readonly threads: number;
  readonly signal: AbortSignal;
  /** Called when a check has ended. */
  readonly onChange: () => void;
}

/** What this machine knows of a segment's result. */
type Verdict = "pending" | "passed" | "right" | "wrong" | "failed";

const keyOf = (jobId: string, batch: bigint, root: ResultRoot): string => `${jobId} ${batch} ${root}`.toLowerCase();
const keyOfSegment = (one: Segment): string | undefined =>
  one.result && keyOf(one.job.id, batchOf(one.job.spec, one.index), one.result.root);

/**
 * Spot checks for the later segments of a run: a share of them, each worker's first one, the disputed ones,
 * the unconfirmed ones of a dishonest worker, and the last one of a task that failed.
 * Nothing is corrected here, since a wrong checkpoint spoils all that follows it: the run
 * goes back to it once it is refuted or outvoted.
 */
export class SegmentChecker {
  /** Segments that were computed here. */
  recomputed = 0;
  /** Why the last check could not be run. */
  trouble: unknown;
  readonly #parts: Parts;
  readonly #limit: LimitFunction;
  readonly #verdicts = new Map<string, Verdict>();
  /** Who revealed the segments that were not drawn. */
  readonly #passed = new Map<string, readonly string[]>();
  /**
   * Results that had left the chain when their check began, each with the state that still showed it. They count as wrong in that
   * state only: a right result leaves too if its batch is reopened, and the next worker reveals the same root.
   */
  readonly #withdrawn = new Map<string, LongRunState>();
  readonly #checkedOwners = new Set<string>();
  readonly #dishonest: Set<string>;
  readonly #unused: UnusedSegments;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#limit = pLimit(parts.threads);
    this.#dishonest = new Set(parts.liars?.map((owner) => owner.toLowerCase()));
    this.#unused = new UnusedSegments({
      dishonest: this.#dishonest,
      signal: parts.signal,
      recompute: async (segment, state, root) => {
        const verdict = this.#verdicts.get(keyOf(state.jobId, batchOf(state.spec, segment.index), root));
        if ((verdict ?? "passed") === "passed") await this.#limit(() => this.#recompute(segment, state));
      },
    });
  }

  /** Takes note of wrong results, also of first segments. */
  condemn(results: readonly WrongResult[]): void {
    for (const { jobId, batch, root, owner, isMisbilled } of results) {
      // The root of a misbilled result is right, and the next worker reveals it again.
      if (!isMisbilled) {
        this.#verdicts.set(keyOf(jobId, batch, root), "wrong");
        this.#withdrawn.delete(keyOf(jobId, batch, root));
      }
      this.#dishonest.add(owner.toLowerCase());
    }
  }

  /** Draws among the segments that are new. The checkpoints of final middle segments may be gone, so a sample leaves them out. */
  see(run: LongRunState): void {
    const { share = CHECKED_SHARE } = this.#parts;
    if (this.#parts.onWrong !== undefined) this.#unused.see(run);
    for (const [key, state] of this.#withdrawn) {
      if (state === run) continue;
      this.#withdrawn.delete(key);
      this.#verdicts.delete(key);
    }
    for (const task of run.tasks) {
      for (const [number, segment] of task.segments.entries()) {
        const key = keyOfSegment(segment);
        const fromEnd = task.status === "ended" ? task.segments.length - 1 - number : Infinity;
        const isDisputed = segment.evidence === "disputed" && share > 0;
        if (isDisputed) this.#checkDisputed(run, segment);
        if (segment.job.id === this.#parts.firstJob || key === undefined) continue;
        const isConfirmed = segment.evidence === "confirmed";
        const isSuspect = this.#isSuspect(this.#passed.get(key) ?? [], segment);
        if (this.#verdicts.has(key) && !isSuspect) continue;
        const { kind, code } = segment.result?.leaf ?? {};
        const isOdd =
          fromEnd === 0 ? kind !== "halted" || code !== 0 : fromEnd === 1 && endedWith(task, "badCheckpoint");
        const mayBeDrawn = share >= 1 || (share > 0 && (isOdd || fromEnd === 0 || segment.result?.final !== true));
        if (!mayBeDrawn && (isConfirmed || this.#dishonest.size === 0)) continue;
        this.#start(run, segment, key, mayBeDrawn, isOdd);
      }
    }
  }

  /** Recomputes a disputed segment. If it is right, its rivals are recomputed too, so that they can be challenged. */
  #checkDisputed(run: LongRunState, segment: Segment): void {
    const open = segment.rivals?.filter(({ result }) => result?.final === false) ?? [];
    for (const one of this.#isRight(segment) ? open : [segment]) {
      const key = keyOfSegment(one);
      if (key !== undefined && (this.#verdicts.get(key) ?? "passed") === "passed")
        this.#start(run, one, key, true, true);
    }
  }

  #isSuspect(owners: readonly string[], { evidence }: Segment): boolean {
    return evidence !== "confirmed" && owners.some((owner) => this.#dishonest.has(owner));
  }

  #start(run: LongRunState, segment: Segment, key: string, mayBeDrawn: boolean, isOdd: boolean): void {
    this.#passed.delete(key);
    this.#verdicts.set(key, "pending");
    void this.#check(segment, key, mayBeDrawn, isOdd).then((verdict) => {
      // The first job's own checks may have found it wrong meanwhile.
      if (this.#verdicts.get(key) !== "wrong") {
        this.#verdicts.set(key, verdict === "withdrawn" ? "wrong" : verdict);
        if (verdict === "withdrawn") this.#withdrawn.set(key, run);
      }
      this.#parts.onChange();
    });
  }

  /** Whether all disputed segments of a task have been found right here. */
  hasCleared({ segments }: LongTask): boolean {
    return segments.every((segment) => segment.evidence !== "disputed" || this.#isRight(segment));
  }

  #isRight(segment: Segment): boolean {
    return this.#verdicts.get(keyOfSegment(segment) ?? "") === "right";
  }

  /** The first segment of a task about which there is this verdict. */
  find({ segments }: LongTask, verdict: Verdict): Segment | undefined {
    return segments.find((segment) => this.#verdicts.get(keyOfSegment(segment) ?? "") === verdict);
  }

  async #check(segment: Segment, key: string, mayBeDrawn: boolean, isOdd: boolean): Promise<Verdict | "withdrawn"> {
    const { share = CHECKED_SHARE, signal } = this.#parts;
    try {
      const state = await segment.job.state({ signal });
      const attempts = state.batches.get(batchOf(segment.job.spec, segment.index))?.assignments ?? [];
      for (const { owner, status } of attempts) if (status === "refuted") this.#dishonest.add(owner.toLowerCase());
      const owners = attempts.flatMap((one) =>
        one.resultRoot === segment.result?.root ? one.owner.toLowerCase() : [],
      );
      const isDisputed = attempts.some((one) => one.status === "revealed" && one.resultRoot !== segment.result?.root);
      const isFirst = owners.some((owner) => !this.#checkedOwners.has(owner));
      const isDrawn = mayBeDrawn && (isOdd || isFirst || isDisputed || secret() < share);
      if (!isDrawn && !this.#isSuspect(owners, segment)) {
        this.#passed.set(key, owners);
        return "passed";
      }
      for (const owner of owners) this.#checkedOwners.add(owner);
      return await this.#limit(() => this.#recompute(segment, state));
    } catch (error) {
      this.trouble = error;
      return "failed";
    }
  }

  async #recompute(segment: Segment, before: JobState): Promise<Verdict | "withdrawn"> {
    const { job, index } = segment;
    const { run, onWrong, signal } = this.#parts;
    const found = await job.recheck(index, { run, signal, segment: true });
    if (found === undefined) return "withdrawn";
    this.recomputed++;
    const verdict = found.found === segment.result?.root ? "right" : "wrong";
    // An audited batch can have another result beside the segment's.
    if (found.isEqual) return verdict;
    const findings = new Findings(job.id, job.spec);
    findings.add(found.batch, found.root, { positions: [index % job.spec.batchSize], truth: new Map() });
    const batch = (await job.state({ signal }).catch(() => before)).batches.get(found.batch);
    const wrong = batch === undefined ? [] : findings.takeNew(batch);
    this.condemn(wrong);
    onWrong?.(wrong);
    return verdict;
  }
}
