// Pays for a lab's jobs on the market's contracts. See docs/design/scheduler.md, "Statements".

import {
  type Client,
  claimAndCommit,
  close,
  fund,
  getAllotmentOf,
  getAssignment,
  getJob,
  getRefundable,
  getWorstCase,
  type Hex,
  isContractError,
  type JobId,
  type JobSpec,
  jobIdOf,
  post,
  refund,
  reveal,
  settle,
  ZERO_HASH,
} from "@conun/sdk";
import { signing } from "@conun/sdk/internal";
import { mapAtOnce } from "@conun/sdk/internal/node";
import { hasEnded } from "@conun/sdk/internal/scheduler";
import { assignmentId, commitment } from "@conun/vm";
import { toBeHex } from "ethers";
import type { Database } from "./database.ts";
import { type StatementTerms, statementSpec } from "./statement-spec.ts";
import { type Statement, Statements, type UnsettledJob } from "./statements.ts";
import { TaskTable } from "./table.ts";

export interface LedgerOptions extends StatementTerms {
  readonly database: Database;
  /** The only member of the pool. It has stake for the market. */
  readonly operator: Client;
  /** The account with which the server posts a user's jobs. It has CON for the next step, and has approved the market. */
  posterOf(user: string): Promise<Client>;
  /** Hears why a job's step failed. The next pass tries it again. */
  onError(error: unknown): void;
}

/** A job with the market job that pays for it. */
interface Posting {
  readonly job: UnsettledJob;
  readonly spec: JobSpec;
  readonly jobId: JobId;
  readonly poster: Client;
  readonly signal: AbortSignal;
}

type Opening = Parameters<typeof reveal>[1]["openings"][number];

export const JOBS_AT_ONCE = 16;

/** Nobody can copy a result in a pool of one, so the salt need not be secret. */
const openingOf = ({ batch, root, micros }: Statement): Opening => ({
  batch: BigInt(batch),
  slot: 0,
  resultRoot: root,
  totalSteps: BigInt(micros),
  salt: ZERO_HASH,
  hint: "",
});

/**
 * Each step follows from the database and the chain's state, so a lost or reverted transaction needs no record. The
 * contracts refuse a repeated step, except for a top-up, which returns when the job closes.
 */
export class StatementLedger {
  readonly #options: LedgerOptions;
  readonly #statements: Statements;
  /** The market jobs that are known to be on chain, so that a job with nothing due costs no request. */
  readonly #posted = new Set<JobId>();

  constructor(options: LedgerOptions) {
    this.#options = options;
    this.#statements = new Statements(options.database);
  }

  /** Takes each job as far as it can go now. One pass must end before the next begins. @returns The unsettled jobs. */
  async pass(now: number, signal: AbortSignal): Promise<number> {
    await mapAtOnce(JOBS_AT_ONCE, this.#statements.unsettledIds(), async (id) => {
      try {
        while (await this.#step(id, now, signal)) signal.throwIfAborted();
      } catch (error) {
        signal.throwIfAborted();
        if (!isContractError(error, "WindowNotOver")) this.#options.onError(error);
      }
    });
    return this.#statements.unsettledIds().length;
  }

  /** @returns False if the job has nothing more to do now. */
  async #step(id: number, now: number, signal: AbortSignal): Promise<boolean> {
    const job = this.#statements.unsettled(id);
    if (job === undefined) return false;
    const statement = this.#statements.due(job, now);
    const { spec } = job;
    const jobId = spec && jobIdOf({ ...this.#options.operator.deployment, spec });
    const isPosted = jobId !== undefined && this.#posted.has(jobId);
    if (isPosted && statement === undefined && !hasEnded(job)) return false;
    const poster = await this.#options.posterOf(job.user);
    if (spec === undefined || jobId === undefined) {
      const description = new TaskTable(this.#options.database).description(id);
      this.#statements.setSpec(id, await statementSpec(poster, { ...this.#options, ...job, description, signal }));
      return true;
    }
    const posting = { job, spec, jobId, poster, signal };
    if (!isPosted) await this.#post(posting);
    else if (statement !== undefined) await this.#pay(posting, statement);
    else if (await this.#retire(posting)) this.#statements.markSettled(job);
    return true;
  }

  async #post({ job, spec, jobId, poster, signal }: Posting): Promise<void> {
    const isPosted = async (): Promise<boolean> => (await getJob(poster, { jobId, signal })).postedAt !== 0;
    try {
      if (!(await isPosted())) await post(poster, { spec, hint: "", signal });
      this.#posted.add(jobId);
    } catch (error) {
      // These refusals are final, so an earlier transaction can no longer post this job either.
      if (isContractError(error, "TermsNotCurrent", "SpecInvalid") && !(await isPosted())) {
        this.#statements.setSpec(job.id, undefined);
      }
      throw error;
    }
  }

  async #pay(posting: Posting, statement: Statement): Promise<void> {
    const { operator } = this.#options;
    const { job, spec, jobId, poster, signal } = posting;
    const opening = openingOf(statement);
    // No claim can follow the closing of a job, so the job is read before the assignment.
    const { seed, free } = await getJob(operator, { jobId, signal });
    const { status } = await getAssignment(operator, { jobId, batch: opening.batch, slot: opening.slot, signal });
    if (status === "paid") this.#statements.markPaid(job.id, statement, jobId);
    else if (status === "revealed") await settle(operator, { spec, batches: [opening.batch], signal });
    else if (status === "committed") await reveal(operator, { jobId, openings: [opening], signal });
    else if (seed === 0) await this.#replace(posting);
    else if (status === "none") await this.#claim(posting, opening, free);
    else await close(poster, { spec, signal });
  }

  async #claim({ spec, jobId, poster, signal }: Posting, opening: Opening, free: bigint): Promise<void> {
    const { operator } = this.#options;
    const { chainId, market } = operator.deployment;
    const lacking = (await getWorstCase(operator, { spec, signal })) - free;
    if (lacking > 0n) await fund(poster, { spec, amount: lacking, signal });
    const allotment = await getAllotmentOf(operator, { operator: signing(operator).address, market, signal });
    const claim = { batch: opening.batch, slot: opening.slot, turn: 0 };
    const sealed = commitment({
      ...opening,
      assignmentId: assignmentId({ chainId, market, jobId, ...claim }),
      allotmentId: toBeHex(allotment, 32) as Hex,
    });
    try {
      await claimAndCommit(operator, { spec, claims: [{ ...claim, commitment: sealed }], signal });
    } catch (error) {
      if (!isContractError(error, "PostingIsOver")) throw error;
      await close(poster, { spec, signal });
    }
  }

  /** Goes on in a new market job, after the deadline of this one or after a commitment in it has lapsed. */
  async #replace(posting: Posting): Promise<void> {
    if (await this.#retire(posting)) this.#statements.setSpec(posting.job.id, undefined);
  }

  /** Sends the next transaction that returns a market job's escrow. @returns True if none is needed. */
  async #retire({ spec, jobId, poster, signal }: Posting): Promise<boolean> {
    const { seed } = await getJob(poster, { jobId, signal });
    const isEmpty = seed === 0 && (await getRefundable(poster, { spec, payer: spec.requester, signal })) === 0n;
    if (isEmpty) this.#posted.delete(jobId);
    else await (seed === 0 ? refund : close)(poster, { spec, signal });
    return isEmpty;
  }
}
