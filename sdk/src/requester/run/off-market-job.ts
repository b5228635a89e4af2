import type { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { Job } from "../job.ts";
import type { NodeExclusions } from "../track/node-exclusions.ts";
import type { JobOutcome, JobRunOptions } from "./job-run.ts";

/** A job that a lab's scheduler runs. It has no batches on the chain, so the members that need those refuse. */
export abstract class OffMarketJob extends Job {
  override readonly state = this.#refusing("state");
  override readonly manifest = this.#refusing("manifest");
  override readonly inputs = this.#refusing("inputs");
  override readonly resultsOf = this.#refusing("resultsOf");
  override readonly recheck = this.#refusing("recheck");
  override readonly contestable = this.#refusing("contestable");
  override readonly verify = this.#refusing("verify");
  override readonly challenge = this.#refusing("challenge");
  override readonly pledge = this.#refusing("pledge");
  override readonly requestData = this.#refusing("requestData");
  override readonly requestOutputs = this.#refusing("requestOutputs");

  /** Follows the job to its end for `runJob`. */
  abstract run(options: JobRunOptions): Promise<JobOutcome>;

  override async longRun(): Promise<undefined> {
    return undefined;
  }

  override async exclusions(): Promise<NodeExclusions> {
    return { nodes: [], unlisted: [] };
  }

  override async hasSuspects(): Promise<boolean> {
    return false;
  }

  override async claimRewards(): Promise<void> {
    // Its results cannot be challenged, so there is no reward.
  }

  protected unavailable(member: string, hint = "It applies to the jobs of the market."): ConunError {
    const message = `The lab's scheduler runs job ${this.id}, so \`${member}\` is not available.`;
    return failure("ARGUMENT_INVALID", message, { hint, details: { jobId: this.id } });
  }

  #refusing(member: string): () => Promise<never> {
    return () => Promise.reject(this.unavailable(member));
  }
}
