import { rm, stat } from "node:fs/promises";
import { join } from "node:path";
import type { Job, TaskResult } from "@conun/sdk";
import { replaceFile } from "../../../files.ts";
import { COMMAND } from "../../../name.ts";
import { argumentText } from "../../../output/words.ts";
import type { ResultFolder } from "./results.ts";

type MarkedJob = Pick<Job, "id" | "state">;
type Notes = Record<"note" | "detail", (line: string) => void>;

const UNTIL_WINDOWS_END = [
  "The results in this folder are not final: until their challenge windows end, anyone can prove one wrong.",
  "This command waits for the windows to end, replaces any refuted results, and removes this note:",
];
const UNTIL_CHECKED = [
  "The results in this folder are not final: their spot checks have not ended, or could not tell which are right.",
  "This command checks them, replaces any wrong results, and removes this note:",
];

/** Writes results that may still change: a file beside them says so for as long, and those that change are replaced. */
export class NotFinalFolder {
  readonly #job: MarkedJob;
  readonly #out: string;
  readonly #folder: ResultFolder;
  readonly #notes: Notes;
  /** Whether an earlier command has left such results here. */
  readonly #wasMarked: boolean;
  readonly #told = new Set<bigint>();
  /** Whether the job rests on trust in a pool: its results change until their spot checks end, whatever the chain says. */
  readonly #isTrusted: boolean;
  #isMarked: boolean;
  /** Batches that have had several results, when this command began, by job. */
  readonly #changed = new Map<string, ReadonlySet<bigint>>();

  private constructor(
    job: MarkedJob,
    out: string,
    folder: ResultFolder,
    notes: Notes,
    wasMarked: boolean,
    isTrusted: boolean,
  ) {
    this.#isTrusted = isTrusted;
    this.#notes = notes;
    this.#job = job;
    this.#out = out;
    this.#folder = folder;
    this.#wasMarked = wasMarked;
    this.#isMarked = wasMarked;
  }

  static async open(
    job: MarkedJob,
    out: string,
    folder: ResultFolder,
    notes: Notes,
    isTrusted = false,
  ): Promise<NotFinalFolder> {
    const mark = await stat(markOf(out, job.id)).catch(() => undefined);
    return new NotFinalFolder(job, out, folder, notes, mark !== undefined, isTrusted);
  }

  get isMarked(): boolean {
    return this.#isMarked;
  }

  /** @throws CliError OUTPUT_EXISTS if a file is in the way that is no earlier result of the task. */
  async write(result: TaskResult, source: MarkedJob = this.#job): Promise<void> {
    if ((!result.final || this.#isTrusted) && !this.#isMarked) await this.#mark();
    const { index, batch } = result;
    const isLeftOver = this.#folder.written(index) === undefined && (await this.#wasAnother(result, source));
    const mayWarn = isLeftOver && !this.#told.has(batch) && result.check !== "corrected";
    // The earlier command may have corrected the files already.
    const before = mayWarn ? await this.#folder.digest(index) : undefined;
    await this.#folder.write(result, isLeftOver || this.#folder.written(index) !== undefined);
    if (before === undefined || before === (await this.#folder.digest(index))) return;
    this.#told.add(batch);
    this.#notes.note(`warning: batch ${batch} has a new result; rewriting its files`);
  }

  /** Nothing changes any more. */
  async end(): Promise<void> {
    if (this.#isMarked) await unmark(this.#out, this.#job.id);
  }

  async #wasAnother(result: TaskResult, source: MarkedJob): Promise<boolean> {
    const { index, batch, root, check, repost, segments } = result;
    if (!this.#wasMarked) return false;
    if (segments !== undefined || this.#isTrusted) return true; // any of them may have been refuted
    if (check === "corrected" || repost !== undefined) return check === "corrected";
    if (check === "recomputed" && (this.#folder.recorder?.resultAt(index)?.root ?? root) !== root) return true;
    if (!this.#changed.has(source.id)) {
      const changed = [...(await source.state()).batches.values()].filter(({ assignments }) => {
        return new Set(assignments.flatMap(({ resultRoot }) => resultRoot ?? [])).size > 1;
      });
      this.#changed.set(source.id, new Set(changed.map((one) => one.batch)));
    }
    return this.#changed.get(source.id)?.has(batch) === true;
  }

  async #mark(): Promise<void> {
    const { id } = this.#job;
    const lines = [
      ...(this.#isTrusted ? UNTIL_CHECKED : UNTIL_WINDOWS_END),
      `${COMMAND} job get ${id} --final --out ${argumentText(this.#out)}`,
    ];
    await replaceFile(markOf(this.#out, id), `${lines.join("\n")}\n`);
    this.#isMarked = true;
    this.#notes.detail(
      `Results are written to ${this.#out} as they arrive; they are not final while ${markOf(this.#out, id)} exists.`,
    );
  }
}

/** Removes the note that a job's results are not final. */
export const unmark = (out: string, jobId: string): Promise<void> => rm(markOf(out, jobId), { force: true });

/** Whether a file name is that of the note. */
export const isMark = (name: string): boolean => /^NOT-FINAL-[0-9a-f]{8}\.txt$/.test(name);

const markOf = (out: string, jobId: string): string => join(out, `NOT-FINAL-${jobId.slice(2, 10)}.txt`);
