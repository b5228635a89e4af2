import { MAX_CHECKPOINT_BYTES, trapName } from "@conun/vm/internal";
import type { StoredFolder, StoredOutput } from "../../files/stored-output.ts";
import { current } from "../../protocol/batch.ts";
import type { MarketEvent } from "../../protocol/events.ts";
import { keeperOf } from "../../protocol/keeper.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { JobId, ResultRoot } from "../../protocol/primitives.ts";
import { isProvable } from "../../protocol/slots.ts";
import type { BatchState, JobState } from "../../protocol/state.ts";
import { hasQuorum } from "../../protocol/votes.ts";
import type { OutputsBundle } from "../../storage/codec/outputs-bundle.ts";
import { differenceReason } from "./difference.ts";

/** Seconds that outputs are kept after a job's last batch was settled, at the latest. */
export const OUTPUTS_KEPT_SECONDS: number = 30 * 86_400;

/** Memory of a result beside its output. */
const RESULT_BYTES = 512;

/** The result of one task, recomputed from the bytes that were served and found to be what the chain holds. */
export interface TaskResult {
  /** Index of the task in the job. */
  readonly index: number;
  /** What the program wrote to standard output; what it had written so far if it trapped. */
  readonly output: Uint8Array;
  /** With `stream`, an output of more than 10 MiB of a container task, in place of `output`. */
  readonly stored?: StoredOutput;
  /** The files that a container task left in /checkpoint, whether it succeeded or failed. They stay in storage until they are read. */
  readonly checkpoint?: StoredFolder;
  /** Set if a container task continued from a checkpoint. Its output may then differ from that of an undisturbed run. */
  readonly resumed?: true;
  /** `halted`: the program ended; `trapped`: the machine stopped it. */
  readonly kind: "halted" | "trapped";
  /** Exit code, or number of the trap. */
  readonly code: number;
  /** Name of the trap; undefined if it halted. */
  readonly trap: string | undefined;
  /** The end of a failed container task's standard error. */
  readonly log?: Uint8Array;
  /** Why a task was stopped, lacked a network or has no result, in words that name the limit or the remedy. */
  readonly reason?: string;
  readonly steps: bigint;
  readonly batch: bigint;
  /** The result root that it is part of. */
  readonly root: ResultRoot;
  /** Whether the batch is settled: before, a result may still be outvoted. */
  readonly final: boolean;
  /**
   * What this machine knows of it. `recomputed`: it has computed the same. `corrected`: a worker's result was wrong, and this
   * is what it has computed. `sampled`: no lie of its worker was found. `unchecked`: nothing could be computed here, or was to be.
   * Missing where no check was asked for.
   *
   * In a job that rests on trust in a pool, a `corrected` result may come from another member.
   */
  readonly check?: "recomputed" | "corrected" | "sampled" | "unchecked";
  /**
   * Why an `unchecked` result of a pool or a long task is in doubt. `unverified`: runs of the job's tasks disagree, and nobody could tell which
   * is right. `refuted`: its member was outvoted and nobody has redone the task, so it is handed out as trapped, without an output.
   */
  readonly doubt?: "unverified" | "refuted";
  /** The pseudonym of the public fleet's node that computed it, as its coordinator says. A node has another one in each job. */
  readonly node?: string;
  /** The job that ran it again, because it ran out of steps, or that ran its last segment; `batch` and `root` are that one's. */
  readonly repost?: JobId;
  /** How many segments it ran in, if more than one. `steps` counts all of them. */
  readonly segments?: number;
  /** How many of its segments a second owner has confirmed. */
  readonly confirmed?: number;
  /** The output as UTF-8 text. */
  text(): string;
}

/** A root of a batch whose outputs can be had. */
export interface Candidate {
  readonly batch: BatchState;
  readonly root: ResultRoot;
  readonly final: boolean;
  /** Its job, if that names a keeper: outputs may be delivered elsewhere than its workers say. */
  readonly kept?: JobState | undefined;
}

/**
 * The roots whose outputs to fetch: the accepted ones; before, if that is wanted, what most have revealed of a batch.
 * Workers hand out outputs of votes only once these have a quorum.
 */
export function candidatesOf(state: JobState, final: boolean): Candidate[] {
  return [...state.batches.values()].flatMap((batch) => candidateOf(state, batch, final) ?? []);
}

/** As {@link candidatesOf}, for one batch. */
export function candidateOf(state: JobState, batch: BatchState, final: boolean): Candidate | undefined {
  const settled = batch.status === "settled";
  if (!settled && (final || batch.status === "refunded")) return undefined;
  const root = settled ? batch.resultRoot : leadingRoot(state.spec, batch);
  return root && { batch, root, final: settled, kept: keptOf(state) };
}

/** Whether a job has the shape that the plan gives to long tasks. Others are spared the look for a run. */
export const mayHaveSegments = ({ limits, batchSize }: JobSpec): boolean =>
  batchSize === 1 && limits.outputBytes >= MAX_CHECKPOINT_BYTES;

/** The job, if it names a storage attester. */
export const keptOf = (state: JobState): JobState | undefined =>
  keeperOf(state.spec) === undefined ? undefined : state;

/** Bytes of memory that results take, roughly. */
export const bytesOf = (results: readonly TaskResult[]): number =>
  results.reduce(
    (bytes, { output, stored, checkpoint }) =>
      bytes + RESULT_BYTES * (1 + (stored?.files.size ?? 0) + (checkpoint?.files.size ?? 0)) + output.length,
    0,
  );

function leadingRoot(spec: JobSpec, batch: BatchState): ResultRoot | undefined {
  const revealed = current(batch).filter(({ status }) => status === "revealed");
  if (!isProvable(spec)) return revealed.find((result) => hasQuorum(spec, batch, result))?.resultRoot;
  const votes = new Map<ResultRoot, number>();
  for (const { resultRoot: root } of revealed) if (root !== undefined) votes.set(root, (votes.get(root) ?? 0) + 1);
  const [best] = [...votes].sort(([, a], [, b]) => b - a);
  return best?.[0];
}

/** Where outputs are said to be: by who revealed a result, and by who announced another place for it since. */
export class Places {
  readonly #hints = new Map<string, string[]>();
  readonly #roots = new Map<string, ResultRoot>();

  constructor(timeline: readonly MarketEvent[]) {
    for (const event of timeline) this.add(event);
  }

  /** Takes the job's next event. */
  add(event: MarketEvent): void {
    if (event.name !== "ResultRevealed" && event.name !== "OutputsAnnounced") return;
    const attempt = `${event.batch} ${event.slot} ${event.turn}`;
    if (event.name === "ResultRevealed") this.#roots.set(attempt, event.resultRoot);
    const result = `${event.batch} ${this.#roots.get(attempt)}`;
    if (event.hint !== "") this.#hints.set(result, [event.hint, ...(this.#hints.get(result) ?? [])]);
  }

  /** The hints of a batch's result, the newest first. */
  of(batch: bigint, root: ResultRoot): readonly string[] {
    return this.#hints.get(`${batch} ${root}`) ?? [];
  }
}

/** The outputs that were accepted, in the order of their tasks, each with where it is said to be. */
export function settledOutputs(
  state: JobState,
): { readonly candidate: Candidate; readonly hints: readonly string[] }[] {
  const places = new Places(state.timeline);
  return candidatesOf(state, true)
    .sort((a, b) => Number(a.batch.batch - b.batch.batch))
    .map((candidate) => ({ candidate, hints: places.of(candidate.batch.batch, candidate.root) }));
}

/** The results of a batch's tasks, in their order, as callers get them. */
export function taskResults(
  {
    batch,
    root,
    final,
  }: Pick<Candidate, "root" | "final"> & { readonly batch: Pick<BatchState, "batch" | "firstTask"> },
  results: OutputsBundle["results"],
): TaskResult[] {
  return results.map(({ kind, code, steps, output }, i) => ({
    index: Number(batch.firstTask) + i,
    output,
    kind,
    code,
    trap: kind === "trapped" ? trapName(code) : undefined,
    ...differenceReason(code),
    steps,
    batch: batch.batch,
    root,
    final,
    text: () => new TextDecoder().decode(output),
  }));
}
