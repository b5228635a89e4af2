import type { JobId } from "../../../protocol/primitives.ts";
import type { Client } from "../../client.ts";
import { readContract } from "../../read.ts";
import { signing, type Written, writeContract } from "../../write.ts";
import { requireEvent } from "../event.ts";
import type { ReadParameters, WriteParameters } from "../parameters.ts";
import { signPermit } from "../token.ts";

type Posted = Written<"market"> & { readonly jobId: JobId };

const posted = (written: Written<"market">): Posted => ({
  ...written,
  jobId: requireEvent(written.events, "JobPosted").jobId,
});

/**
 * Posts a job and escrows its budget; the client's account is the requester and must have approved the budget.
 * @throws ConunError ContractError `SpecInvalid`, `TermsNotCurrent`, `ResolverUnknown`, `NotRequester`, `JobAlreadyPosted`, `BudgetTooSmall`,
 * `ERC20InsufficientAllowance`, `ERC20InsufficientBalance`.
 * @example
 * await approve(client, { spender: client.deployment.market, amount: spec.budget });
 * const { jobId } = await post(client, { spec, hint });
 */
export async function post(client: Client, parameters: WriteParameters<"spec" | "hint">): Promise<Posted> {
  return posted(await writeContract(client, "market", "post", parameters, parameters));
}

/**
 * As `post`, with the budget out of the prepaid balance of the client's account: nothing has to be approved.
 * @throws ConunError ContractError `PrepaidTooLow`, and those of `post` that are not about CON.
 * @example const { jobId } = await postPrepaid(client, { spec, hint });
 */
export async function postPrepaid(client: Client, parameters: WriteParameters<"spec" | "hint">): Promise<Posted> {
  return posted(await writeContract(client, "market", "postPrepaid", parameters, parameters));
}

/**
 * Posts a job with a signed permit for its budget in place of an approval: one transaction.
 * @throws ConunError as {@link post}, and ContractError `ERC2612ExpiredSignature`, `ERC2612InvalidSigner`.
 * @example const { jobId } = await postWithPermit(client, { spec, hint });
 */
export async function postWithPermit(
  client: Client,
  parameters: WriteParameters<"spec" | "hint", "deadline">,
): Promise<Posted> {
  const { spec, hint, deadline } = parameters;
  await client.tx?.topUp?.(spec.budget, parameters.signal);
  const permit = await signPermit(client, { spender: client.deployment.market, amount: spec.budget, deadline });
  return posted(await writeContract(client, "market", "postWithPermit", { spec, hint, ...permit }, parameters));
}

/**
 * Adds to a job's budget; the client's account becomes one of its payers and must have approved the amount.
 * @throws ConunError ContractError `JobUnknown`, `JobIsClosed`, `ERC20InsufficientAllowance`.
 * @example await fund(client, { spec, amount: con("2") });
 */
export function fund(client: Client, parameters: WriteParameters<"spec" | "amount">): Promise<Written<"market">> {
  return writeContract(client, "market", "fund", parameters, parameters);
}

/**
 * Closes a job: nothing more is claimed, what is free goes back to the payers. The requester at any time, anyone after
 * the posting deadline.
 * @throws ConunError ContractError `JobUnknown`, `JobIsClosed`, `PostingStillOpen`.
 * @example await close(client, { spec });
 */
export function close(client: Client, parameters: WriteParameters<"spec">): Promise<Written<"market">> {
  return writeContract(client, "market", "close", parameters, parameters);
}

/**
 * As `close`, or `refund` where the job is closed already, for a job of the client's account: what comes back goes into its
 * prepaid balance.
 * @throws ConunError ContractError `NotRequester`, `JobUnknown`.
 * @example await closePrepaid(client, { spec });
 */
export function closePrepaid(client: Client, parameters: WriteParameters<"spec">): Promise<Written<"market">> {
  return writeContract(client, "market", "closePrepaid", parameters, parameters);
}

/**
 * Pays a payer its share of what a closed job has not spent and not reserved; anyone may call.
 * @throws ConunError ContractError `JobNotClosed`, `NothingToRefund`.
 * @example const { amount } = await refund(client, { spec });
 */
export async function refund(
  client: Client,
  parameters: WriteParameters<"spec", "payer">,
): Promise<Written<"market"> & { /** Wei paid out. */ readonly amount: bigint }> {
  const { spec, payer = signing(client).address } = parameters;
  const written = await writeContract(client, "market", "refund", { spec, payer }, parameters);
  const event = written.events.find((one) => one.name === "JobRefunded"); // the last payer's share may be nothing
  return { ...written, amount: event?.amount ?? 0n };
}

/** What {@link getJob} gives. */
export interface GetJobReturn {
  /** Wei that no batch has reserved. */
  readonly free: bigint;
  /** Wei that claimed batches have reserved. */
  readonly reserved: bigint;
  /** Unix seconds; zero: unknown job. */
  readonly postedAt: number;
  /** Number of the seed of its lotteries; zero: closed. */
  readonly seed: number;
}

/**
 * A job's one word of storage.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const { free, reserved } = await getJob(client, { jobId });
 */
export function getJob(client: Client, parameters: ReadParameters<"jobId">): Promise<GetJobReturn> {
  return readContract(client, "market", "job", parameters, parameters);
}

/**
 * What a payer can get back now, in wei.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const wei = await getRefundable(client, { spec, payer });
 */
export function getRefundable(client: Client, parameters: ReadParameters<"spec" | "payer">): Promise<bigint> {
  return readContract(client, "market", "refundable", parameters, parameters);
}

/**
 * Wei that a claim reserves for a batch of this specification.
 * @throws ConunError ContractError `BatchOutOfRange`.
 * @example const wei = await getWorstCase(client, { spec });
 */
export function getWorstCase(client: Client, parameters: ReadParameters<"spec", "batch">): Promise<bigint> {
  const { spec, batch: batchIndex = 0n } = parameters;
  return readContract(client, "market", "worstCase", { spec, batchIndex }, parameters);
}
