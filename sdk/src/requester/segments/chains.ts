import {
  CHECKPOINT_TRAILER_BYTES,
  type Hex,
  isSuspended,
  MAX_CHECKPOINT_BYTES,
  type ResultLeaf,
  toHex,
} from "@conun/vm";
import { abortable } from "../../abort.ts";
import { mapAtOnce } from "../../concurrent.ts";
import { sum } from "../../protocol/amounts.ts";
import { current } from "../../protocol/batch.ts";
import type { JobId } from "../../protocol/primitives.ts";
import { batchOf } from "../../protocol/spec.ts";
import type { JobState } from "../../protocol/state.ts";
import { StorageError } from "../../storage/errors.ts";
import type { Storages } from "../../storage/storages.ts";
import { type Candidate, candidateOf } from "../track/outputs.ts";
import { isOver, stageOf } from "../track/progress.ts";
import type { RunJob, RunView } from "./jobs.ts";
import { type VerifiedLinks, verifyLinks } from "./links.ts";
import { RunResults } from "./results.ts";
import type { LongTask, Segment } from "./types.ts";

/** Jobs that may end without a result for one checkpoint before its task is given up. */
const MAX_ATTEMPTS = 5;
const READS_AT_ONCE = 8;

/** The last revealed segment of a task. */
export interface Head {
  readonly state: JobState;
  readonly candidate: Candidate;
  readonly leaf: ResultLeaf;
}

export interface Chain {
  readonly task: LongTask;
  readonly head: Head | undefined;
  /** Whether its next segment may be posted now. */
  readonly isReady: boolean;
}

/** A task of one of the run's jobs, which has the place `order` among them. */
interface Place extends RunJob {
  readonly order: number;
  readonly index: number;
}

/** Follows each task through the jobs of a run, along verified links only. */
export class Chains {
  readonly results: RunResults;
  readonly #storages: Storages;
  readonly #links = new Map<JobId, VerifiedLinks>();
  readonly #read = new WeakMap<RunView["revision"], readonly Chain[]>();

  constructor(storages: Storages) {
    this.#storages = storages;
    this.results = new RunResults(storages);
  }

  /** CIDs of what later readers need to verify the jobs that were read so far. */
  get stored(): string[] {
    return [...this.#links.values()].flatMap(({ stored }) => stored);
  }

  /** Throws `SEGMENT_FORGED`, and StorageError if the links of a job cannot be read. */
  async read(view: RunView, signal: AbortSignal | undefined): Promise<readonly Chain[]> {
    const known = this.#read.get(view.revision);
    if (known !== undefined) return known;
    const next = await this.#continuations(view, signal);
    const tasks = Array.from({ length: Number(view.first.state.spec.taskCount) }, (_, index) => index);
    const chains = await mapAtOnce(READS_AT_ONCE, tasks, (index) => this.#follow(view, index, next, signal));
    if (chains.every(({ task }) => task.problem === undefined)) this.#read.set(view.revision, chains);
    return chains;
  }

  /** The tasks that resume each checkpoint, by its output root, oldest first. */
  async #continuations({ first, later }: RunView, signal: AbortSignal | undefined): Promise<Map<Hex, Place[]>> {
    const all = [first, ...later];
    const unread = [...all.entries()].filter(([order, { job }]) => order > 0 && !this.#links.has(job.id));
    await mapAtOnce(READS_AT_ONCE, unread, async ([order, { job }]) => {
      const earlier = (jobId: JobId) => all.find((one, at) => at < order && one.job.id === jobId)?.state;
      const links = await verifyLinks(job, first.job, earlier, this.#storages, signal);
      for (const [root, leaves] of links.results) this.results.add(root, leaves);
      this.#links.set(job.id, links);
    });
    const next = new Map<Hex, Place[]>();
    for (const [order, one] of all.entries()) {
      for (const [index, root] of this.#links.get(one.job.id)?.checkpoints.entries() ?? []) {
        next.set(root, [...(next.get(root) ?? []), { ...one, order, index }]);
      }
    }
    return next;
  }

  async #follow(view: RunView, index: number, next: Map<Hex, Place[]>, signal?: AbortSignal): Promise<Chain> {
    const segments: Segment[] = [];
    let head: Head | undefined;
    const end = (status: LongTask["status"], problem?: string): Chain => {
      const unconfirmed = segments.filter(({ result }) => result?.final !== true).length;
      const steps = sum(segments.map(({ result }) => result?.leaf.steps ?? 0n));
      const task = { index, status, final: status === "ended" && unconfirmed === 0, steps, segments, problem };
      const hasRoom = unconfirmed < view.record.maxUnconfirmed;
      return { task, head, isReady: status === "suspended" && hasRoom && !isDisputed(head?.candidate) };
    };
    for (let places: Place[] = [{ ...view.first, order: 0, index }]; ; ) {
      const found = await this.#firstLive(view, places, signal);
      if (found === undefined) return end(head && places.length < MAX_ATTEMPTS ? "suspended" : "unsolved");
      const { place, revealed, problem } = found;
      const result = revealed && {
        root: revealed.candidate.root,
        leaf: revealed.leaf,
        final: revealed.candidate.final,
      };
      segments.push({ job: place.job, index: place.index, result });
      if (revealed === undefined) {
        const isGivenUp = problem !== undefined && view.now > (view.keptUntil ?? Infinity);
        return end(isGivenUp ? "unsolved" : "running", problem);
      }
      head = revealed;
      if (!isCheckpoint(head.leaf)) return end("ended");
      places = (next.get(toHex(head.leaf.outputRoot)) ?? []).filter(({ order }) => order > place.order);
    }
  }

  /** The first of these tasks that has a result or can still get one. */
  async #firstLive(
    { now }: RunView,
    places: readonly Place[],
    signal: AbortSignal | undefined,
  ): Promise<{ place: Place; revealed?: Head; problem?: string } | undefined> {
    for (const place of places) {
      const { state, index } = place;
      const batch = state.batches.get(batchOf(state.spec, index));
      const candidate = batch && candidateOf(state, batch, false);
      if (candidate === undefined) {
        const stage = batch === undefined ? "waiting" : stageOf(batch, now);
        if (stage === "refunded" || (stage === "waiting" && isOver(state, now))) continue;
        return { place };
      }
      try {
        const leaves = await abortable(this.results.leaves(state, candidate), signal);
        const leaf = leaves[index - Number(candidate.batch.firstTask)];
        if (leaf?.taskIndex === index) return { place, revealed: { state, candidate, leaf } };
        return { place, problem: `The result ${candidate.root} is not one of its batch.` };
      } catch (error) {
        if (!(error instanceof StorageError)) throw error;
        if (place.order === 0 || !isWithheld(candidate)) return { place, problem: error.message };
      }
    }
    return undefined;
  }
}

/** A result with the exit code of a checkpoint and an impossible length is wrong, and cannot be continued. */
const isCheckpoint = (leaf: ResultLeaf): boolean =>
  isSuspended(leaf) && leaf.outputLength >= CHECKPOINT_TRAILER_BYTES && leaf.outputLength <= MAX_CHECKPOINT_BYTES;

/** Whether a batch was settled although no worker has delivered its outputs to the job's attester. */
const isWithheld = ({ batch, final, kept }: Candidate): boolean =>
  final && kept !== undefined && !batch.assignments.some(({ delivered }) => delivered);

/** Whether a result is challenged, or contradicted by another worker. */
function isDisputed(candidate: Candidate | undefined): boolean {
  if (candidate === undefined || candidate.final) return false;
  const revealed = current(candidate.batch).filter(({ status }) => status === "revealed");
  return revealed.some(({ contests, resultRoot }) => contests > 0 || resultRoot !== candidate.root);
}
