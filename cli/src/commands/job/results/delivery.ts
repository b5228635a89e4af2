/** Takes the results of one job into a results folder, whoever has run the job. */
import { resolve } from "node:path";
import type { ConunError, TaskResult } from "@conun/sdk";
import { LeftCheckpoints } from "@conun/sdk/internal/node";
import type { Context } from "../../../globals.ts";
import { wordsFor } from "../../../lab/words.ts";
import type { Row } from "../../../output/output.ts";
import { type JobRecord, readRecord, updateRecord } from "../record/record.ts";
import { joinHint, recallOrigins } from "../record/source.ts";
import { type Coverage, coverageOf, missingOthers } from "./coverage.ts";
import { earlierText } from "./earlier.ts";
import { ResultsFolder } from "./folder.ts";
import { type CostOf, indexText, requireOwnIndex } from "./index-file.ts";
import { writeTable } from "./joined.ts";
import { NAMED_TASKS } from "./origins.ts";
import type { Recorder, RecorderOptions } from "./recorder.ts";
import { failureRow, type ResultWriter, tasksFailed } from "./results.ts";
import { type SampleList, sampleText } from "./samples.ts";

export interface DeliveryOptions extends Pick<RecorderOptions, "keepsEdits" | "earlier"> {
  /** Whether the results are only fetched to be reused, by a command that writes the index and the table itself. */
  readonly isEarlier?: boolean;
  /** Whether the results are taken before their checks, so that those of other jobs do not count. */
  readonly revealed?: boolean;
}

interface DeliveredJob {
  readonly id: string;
  readonly tasks: number;
  /** The guarantee of a job that rests on trust in a pool. */
  readonly trust: string | undefined;
  readonly out: string;
  /** Adds to an error of the folder how to come back to the job. */
  explain(error: unknown): unknown;
}

/** What the folder holds in the end. */
export interface Delivered {
  /** Fields of the command's JSON, and the first rows of its summary. */
  readonly value: Readonly<Record<string, unknown>>;
  readonly rows: readonly Row[];
  /** The job's tasks that have a result, and those that have none. */
  readonly computed: number;
  readonly unsolved: number;
  readonly isOk: boolean;
  /** The errors for missing results, and for failed tasks. */
  readonly missing: Error | undefined;
  readonly failed: ConunError | undefined;
}

/** What was known when the folder was opened. */
interface Opened {
  readonly folder: ResultsFolder;
  readonly recorder: Recorder | undefined;
  readonly coverage: Coverage;
  /** The samples are those of the folder's latest job. */
  readonly record: Pick<JobRecord, "names" | "samples" | "seed">;
}

export class Delivery implements AsyncDisposable {
  readonly folder: ResultsFolder;
  readonly recorder: Recorder | undefined;
  readonly #job: DeliveredJob;
  readonly #options: DeliveryOptions;
  readonly #checkpoints = new LeftCheckpoints();
  readonly #told = new Set<string | undefined>();
  readonly #coverage: Coverage;
  readonly #record: Opened["record"];
  #samples: SampleList = {};

  private constructor({ folder, recorder, coverage, record }: Opened, job: DeliveredJob, options: DeliveryOptions) {
    this.folder = folder;
    this.recorder = recorder;
    this.#job = job;
    this.#options = options;
    this.#coverage = coverage;
    this.#record = record;
  }

  /** Throws as {@link ResultsFolder.openRecorder} and {@link coverageOf}. */
  static async open({ out, signal }: Context, job: DeliveredJob, options: DeliveryOptions): Promise<Delivery> {
    const { keepsEdits, earlier, isEarlier } = options;
    const folder = new ResultsFolder(job.out);
    await using stack = new AsyncDisposableStack();
    const opening = folder.openRecorder(job.id, job.tasks, { keepsEdits, earlier, signal });
    const recorder = stack.use(await opening.catch((error: unknown) => Promise.reject(job.explain(error))));
    const coverage = coverageOf(folder.path, job.id, job.tasks, recorder);
    if (coverage.warning !== undefined && !isEarlier) out.note(`warning: ${coverage.warning}`);
    const own = await readRecord(job.id);
    const { samples } = coverage.latest === job.id ? own : await readRecord(coverage.latest);
    stack.move();
    return new Delivery({ folder, recorder, coverage, record: { ...own, samples } }, job, options);
  }

  async openWriter(): Promise<ResultWriter> {
    const { names } = this.#record;
    if (names !== undefined) await requireOwnIndex(this.folder.path);
    return this.folder.openWriter(this.#job.tasks, names, this.recorder);
  }

  /** A result under its index among all inputs. Undefined if a later command has replaced its task. */
  place<Result extends Pick<TaskResult, "index" | "checkpoint">>(
    writer: ResultWriter,
    given: Result,
  ): Result | undefined {
    const index = writer.indexOf(given.index);
    if (index === undefined) return undefined;
    const result = { ...given, index };
    this.#checkpoints.add(result);
    return result;
  }

  /** Writes the index, the table of `--join` and the list of samples. It may be called again. */
  async writeLists({ out, verbose }: Context, writer: ResultWriter, costs: () => Promise<CostOf>): Promise<void> {
    if (this.#options.isEarlier) return;
    const { folder } = this;
    const { latest, elsewhere } = this.#coverage;
    const { names, tasks } = writer;
    const index = names && indexText(names, writer, await costs(), this.#job.trust);
    const notes = [index && (await folder.writeIndex(index, writer))];
    const mayJoin = verbose && names === undefined && tasks > 1;
    if (elsewhere === 0)
      notes.push(
        (await writeTable(latest, writer)) ?? (mayJoin ? await joinHint(this.#job.id, folder.path) : undefined),
      );
    this.#samples = await folder.writeSamples(this.#record.samples, writer);
    for (const note of notes) {
      if (note !== undefined && !this.#told.has(note)) out.note(note);
      this.#told.add(note);
    }
  }

  /** Call it after the last result. */
  async finish(context: Context, writer: ResultWriter, costs: () => Promise<CostOf>): Promise<Delivered> {
    await updateRecord(this.#job.id, { folder: resolve(this.folder.path) });
    await this.writeLists(context, writer, costs);
    if (writer.earlier.path !== undefined) context.out.note(earlierText(writer.earlier.path));
    if (writer.unreadable !== undefined) context.out.note(`warning: ${writer.unreadable}`);
    if (writer.renamed.warning !== undefined) context.out.note(writer.renamed.warning);
    return this.#sumUp(context, writer);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.recorder?.[Symbol.asyncDispose]();
  }

  async #sumUp(context: Context, writer: ResultWriter): Promise<Delivered> {
    const words = wordsFor(context);
    const { id: jobId } = this.#job;
    const { path: out } = this.folder;
    const { latest, own, elsewhere } = this.#coverage;
    const { seed, samples } = this.#record;
    const { names, tasks } = writer;
    const reused = writer.reused.size;
    const { count: written, failed: failures } = writer.outcomes;
    const listed = writer.failures();
    const unnamed = names === undefined ? listed.map(({ index }) => index) : [];
    const origins = await recallOrigins(latest, unnamed, context.signal);
    const failed = listed.map((one) => ({ ...one, origin: origins?.get(one.index) ?? sampleText(samples, one.index) }));
    const computed = written - reused;
    // An earlier job does not answer for the tasks of later ones.
    const missing = latest === jobId && !this.#options.revealed ? tasks - elsewhere - written : own - computed;
    const checkpoints = this.#checkpoints;
    const [first] = failed;
    return {
      value: {
        ...{ seed, out, samplesFile: this.#samples.path, tasks, written, reused, missing, failed },
        ...(checkpoints.tasks > 0 && { checkpoints: checkpoints.tasks }),
      },
      rows: [
        ["results", `${written} of ${tasks} in ${out}${failures === 0 ? "" : `, ${failures} of them failed`}`],
        ["by sample", this.#samples.text],
        ["reused", reused === 0 ? undefined : `${reused} of ${tasks} results`],
        ["checkpoints", checkpoints.describe(jobId)],
        ["seed", context.verbose ? seed : undefined],
        ...failed.slice(0, NAMED_TASKS).map((one) => failureRow(one, words)),
      ],
      computed,
      unsolved: own - computed,
      isOk: failures === 0 && missing === 0,
      missing: missing > 0 ? missingOthers(out, missing) : undefined,
      failed: first && tasksFailed(first, failures, written, { jobId }, writer.hasLogs, words),
    };
  }
}
