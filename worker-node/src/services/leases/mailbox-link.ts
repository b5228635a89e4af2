import { askMailbox, type LeaseAnswer, type LeaseMessage, ticketMessage } from "@conun/sdk/internal/pools";
import type { Signer } from "ethers";
import * as z from "zod/mini";
import type { JobView } from "../../strategy/view.ts";

const batches = z.array(z.int().check(z.nonnegative()));
const left = z.enum(["free", "overdue", "none"]);
const responseSchema = z.object({
  // A service must not choose any other text for an operator to sign.
  nonce: z.string().check(z.regex(/^[0-9a-f]{32}$/)),
  answer: z.optional(
    z.object({
      granted: batches,
      left,
      lost: batches,
      spare: batches,
      claim: batches,
      givesWay: z.optional(z.int()),
      hasCheckpoints: z.optional(z.boolean()),
    }),
  ),
});

/** Sends a worker's reports to the mailbox of one job, and keeps its ticket fresh. */
export class MailboxLink {
  readonly #job: JobView;
  readonly #operator: Signer;
  #ticket: LeaseMessage["ticket"];

  constructor(job: JobView, operator: Signer) {
    this.#job = job;
    this.#operator = operator;
  }

  async send(report: Omit<LeaseMessage, "ticket" | "postedBlock">, signal: AbortSignal): Promise<LeaseAnswer> {
    const message = { ...report, postedBlock: this.#job.postedBlock };
    const answer = (await this.#post(message, signal)) ?? (await this.#post(message, signal));
    if (answer === undefined) throw new Error("The mailbox does not accept its own nonce.");
    return answer;
  }

  async #post(message: LeaseMessage, signal: AbortSignal): Promise<LeaseAnswer | undefined> {
    const request = { path: "leases", body: { ...message, ticket: this.#ticket }, signal };
    const { nonce, answer } = await askMailbox(this.#job, request, responseSchema);
    if (nonce !== this.#ticket?.nonce) {
      this.#ticket = { nonce, signature: await this.#operator.signMessage(ticketMessage(this.#job.id, nonce)) };
    }
    return answer;
  }
}
