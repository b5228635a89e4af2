import type { Job, TaskResult } from "@conun/sdk";
import { COMMAND } from "../../../name.ts";
import { argumentText } from "../../../output/words.ts";
import type { ResultsFolder } from "./folder.ts";
import type { ResultWriter } from "./results.ts";

type MarkedJob = Pick<Job, "id" | "state">;
type Notes = Record<"note" | "detail", (line: string) => void>;

const UNTIL_WINDOWS_END = [
  "These results were not final when they were written: until their challenge windows end, anyone can prove one wrong.",
  "This marker stays until you run the command below, which waits for those windows and replaces any refuted results:",
];
const UNTIL_CHECKED = [
  "The results in this folder are not final: their spot checks have not ended, or could not tell which are right.",
  "This command checks them, replaces any wrong results, and removes this note:",
];

/** Writes results that may still change: a file beside them says so for as long, and those that change are replaced. */
export class NotFinalFolder {
  readonly #job: MarkedJob;
  readonly #folder: ResultsFolder;
  readonly #writer: ResultWriter;
  readonly #notes: Notes;
  /** Whether an earlier command has left such results here. */
  readonly #wasMarked: boolean;
  readonly #told = new Set<bigint>();
  /** Whether the job rests on trust in a pool: its results change until their spot checks end, whatever the chain says. */
  readonly #isTrusted: boolean;
  isMarked: boolean;
  /** Batches that have had several results, when this command began, by job. */
  readonly #changed = new Map<string, ReadonlySet<bigint>>();

  constructor(job: MarkedJob, folder: ResultsFolder, writer: ResultWriter, notes: Notes, isTrusted = false) {
    this.#isTrusted = isTrusted;
    this.#notes = notes;
    this.#job = job;
    this.#folder = folder;
    this.#writer = writer;
    this.#wasMarked = folder.isMarked(job.id);
    this.isMarked = this.#wasMarked;
  }

  /** @throws CliError OUTPUT_EXISTS if a file is in the way that is no earlier result of the task. */
  async write(result: TaskResult, source: MarkedJob = this.#job): Promise<void> {
    if ((!result.final || this.#isTrusted) && !this.isMarked) await this.#mark();
    const { index, batch } = result;
    const isLeftOver = this.#writer.written(index) === undefined && (await this.#wasAnother(result, source));
    const mayWarn = isLeftOver && !this.#told.has(batch) && result.check !== "corrected";
    // The earlier command may have corrected the files already.
    const before = mayWarn ? await this.#writer.digest(index) : undefined;
    await this.#writer.write(result, isLeftOver || this.#writer.written(index) !== undefined);
    if (before === undefined || before === (await this.#writer.digest(index))) return;
    this.#told.add(batch);
    this.#notes.note(`warning: batch ${batch} has a new result; rewriting its files`);
  }

  /** The command that replaces any wrong results and removes the marker. */
  get finalCommand(): string {
    return `${COMMAND} job get ${this.#job.id} --final --out ${argumentText(this.#folder.path)}`;
  }

  /** Nothing changes any more. */
  async end(): Promise<void> {
    if (this.isMarked) await this.#folder.unmark(this.#job.id);
  }

  async #wasAnother(result: TaskResult, source: MarkedJob): Promise<boolean> {
    const { index, batch, root, check, repost, segments } = result;
    if (!this.#wasMarked) return false;
    if (segments !== undefined || this.#isTrusted) return true; // any of them may have been refuted
    if (check === "corrected" || repost !== undefined) return check === "corrected";
    if (check === "recomputed" && (this.#writer.recorder?.resultAt(index)?.root ?? root) !== root) return true;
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
    const out = this.#folder.path;
    const lines = [...(this.#isTrusted ? UNTIL_CHECKED : UNTIL_WINDOWS_END), this.finalCommand];
    const mark = await this.#folder.mark(id, `${lines.join("\n")}\n`);
    this.isMarked = true;
    this.#notes.detail(`Results are written to ${out} as they arrive; they are not final while ${mark} exists.`);
  }
}
