import type { Job, PipelineProgress } from "@conun/sdk";
import { clockText } from "../job/settle/leaving.ts";

/** Says until when a step waits whose results are all in. */
export class StepWindows {
  readonly #note: (line: string) => void;
  readonly #endOf: (job: Job) => Promise<number | undefined>;
  /** Of the jobs that run: unix seconds at which their wait ends, 0 until that is named. */
  readonly #ends = new Map<string, { at: number; isAsked: boolean }>();

  /** @param endOf Unix seconds by which a job's results are final; undefined if they are. */
  constructor(note: (line: string) => void, endOf: (job: Job) => Promise<number | undefined>) {
    this.#note = note;
    this.#endOf = endOf;
  }

  /** Whether all that runs waits for a time that was named, and has not passed. */
  get isNamed(): boolean {
    return this.#ends.size > 0 && this.#ends.values().every(({ at }) => at > Date.now() / 1000);
  }

  async see({ step, job, progress }: PipelineProgress): Promise<void> {
    const { done, tasks, settled, revealed, refunded } = progress;
    if (done) return void this.#ends.delete(job.id);
    const isAsked = settled + revealed + refunded === tasks;
    if (this.#ends.get(job.id)?.isAsked === isAsked) return;
    const end = { at: 0, isAsked };
    this.#ends.set(job.id, end);
    // Where the chain does not say, the step's line is repeated instead.
    const at = isAsked ? await this.#endOf(job).catch(() => undefined) : undefined;
    if (at === undefined || this.#ends.get(job.id) !== end) return;
    end.at = at;
    this.#note(`step ${step + 1}: all results are in, and final by ${clockText(at)}; the pipeline then continues`);
  }

  /** A job is over, whether or not its last progress was seen. */
  end(job: Job): void {
    this.#ends.delete(job.id);
  }
}
