import { mapAtOnce } from "../../concurrent.ts";
import type { Storages } from "../../storage/storages.ts";
import { billOf, settleChildren, withChecks } from "../children/bill.ts";
import { checkingJobsOf } from "../children/find.ts";
import { loadOutput } from "../pools/stored-results.ts";
import { runEnded } from "../results/long-results.ts";
import type { ReaderParts } from "../results/reader.ts";
import { ResultReader } from "../results/reader.ts";
import type { Verifier, VerifierParts } from "../results/verifier.ts";
import { chooseVerifier } from "../results/verifier.ts";
import type { ClaimOptions } from "../settle/claims.ts";
import { receiptOf } from "../settle/receipt.ts";
import { Settlement } from "../settle/settlement.ts";
import type { TaskResult } from "../track/outputs.ts";
import type { WaitOptions } from "../track/waiting.ts";
import type { Settled } from "../types/bill.ts";
import type { SettleOptions } from "../types/job-view.ts";
import type { LongRun } from "../types/long-run.ts";
import type { ResultsOptions } from "../types/results-options.ts";
import { ForgeryLog } from "./forgery-log.ts";
import { OwnRun } from "./own-run.ts";

interface EngineParts extends ReaderParts, VerifierParts {
  readonly storages: Storages | undefined;
}

/** Joins the reader, the verifier, the settlement and the run loop of one `Job`. */
export class JobEngine {
  readonly reader: ResultReader;
  readonly settlement: Settlement;
  readonly #parts: EngineParts;
  readonly #forgeries: ForgeryLog;
  readonly #run: OwnRun;
  #chosen: Verifier | undefined;

  constructor(parts: EngineParts) {
    const { job, storages, tracker, open } = parts;
    this.#parts = parts;
    this.reader = new ResultReader(parts);
    this.settlement = new Settlement(job.client, storages, tracker);
    this.#forgeries = new ForgeryLog(job, open);
    this.#run = new OwnRun(job, this.#forgeries);
  }

  async *results(options: ResultsOptions): AsyncGenerator<TaskResult, void, undefined> {
    const { check = {} } = options;
    const verifier = await this.#verifier(options.signal);
    const onlyReads = check === false || !this.#parts.data.isRequester;
    yield* onlyReads ? verifier.results(options, false) : this.#run.results(verifier, options, check);
  }

  async resultsOf(
    batch: bigint,
    { signal, stream }: Pick<ResultsOptions, "signal" | "stream">,
  ): Promise<readonly TaskResult[] | undefined> {
    const results = await (await this.#verifier(signal)).resultsOf(batch, signal);
    return stream || !results?.some(({ stored }) => stored)
      ? results
      : mapAtOnce(1, results, (one) => loadOutput(one, signal));
  }

  /** Without `checks`, the caller runs the loop: `runJob`, or the job that this one is a child of. */
  async settle({ checks = true, ...options }: SettleOptions): Promise<Settled> {
    const { job, open } = this.#parts;
    if (!checks) return this.#settleAlone(options);
    const own = await this.#run.settle((signal) => this.#settleAlone({ ...options, signal }), options);
    await this.#forgeries.claimRewards(options);
    const forgeries = await this.#forgeries.report(options.signal);
    const children = await checkingJobsOf(job, { open, signal: options.signal });
    const bill = withChecks(own, await settleChildren(children, { ...options, waits: true }));
    return forgeries === undefined ? bill : { ...bill, forgeries };
  }

  /** Waits until the job's long run has ended or is paused. */
  runEnded(run: LongRun, { timeouts, signal }: WaitOptions): Promise<void> {
    return runEnded(run, { timeouts, signal, drive: this.#parts.data.isRequester });
  }

  async #settleAlone(options: WaitOptions & ClaimOptions): Promise<Settled> {
    const { job } = this.#parts;
    const receipt = receiptOf(job.client, await this.settlement.finish(options));
    const run = await job.longRun(options);
    if (run !== undefined) await this.runEnded(run, options);
    return billOf(receipt, run, options.signal);
  }

  async #verifier(signal: AbortSignal | undefined): Promise<Verifier> {
    const verifier = this.#chosen ?? (await chooseVerifier(this.#parts, this.reader, signal));
    if (verifier.isProvisional !== true) this.#chosen = verifier;
    return verifier;
  }
}
