import { sleep } from "../../abort.ts";
import { isContract } from "../../client/account.ts";
import { deposit, getPrepaid } from "../../client/actions/market/accounts.ts";
import { fund, post, postWithPermit } from "../../client/actions/market/jobs.ts";
import { stake } from "../../client/actions/registry/stake.ts";
import { approve, getAllowance, getBalance } from "../../client/actions/token.ts";
import type { Client } from "../../client/client.ts";
import { signing, type WriteOptions, type Written } from "../../client/write.ts";
import { isContractError } from "../../errors/contracts.ts";
import { failure } from "../../errors/failure.ts";
import { drawAllowance } from "../../extensions/client.ts";
import { formatCon } from "../../protocol/amounts.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type Address, type JobId, NOBODY, sameAddress } from "../../protocol/primitives.ts";
import { MAX_POLLS, pollUntilFound } from "../../rpc/poll.ts";
import { isUnexplained } from "../track/late.ts";
import { othersMined } from "./pending.ts";
import { inTurn } from "./turns.ts";

/** What a payment needs was taken by another one, or a node that lags does not know of it yet. */
const TAKEN = ["ERC20InsufficientAllowance", "ERC20InsufficientBalance"] as const;

/** References of a payment's attempts: a store sends nothing twice under one, also where it has failed. */
export function attemptRefs(ref: string): readonly string[] {
  return Array.from({ length: MAX_POLLS }, (_, attempt) => (attempt === 0 ? ref : `${ref}/${attempt}`));
}

/**
 * Pays when it is its turn. Programs elsewhere may use the same key: approvals are overwritten, permits are numbered, and the
 * second of two payments in one block fails. It is begun anew then, with what the chain says by now.
 */
function pay<T>(client: Client, options: WriteOptions, attempt: (options: WriteOptions) => Promise<T>): Promise<T> {
  const { ref, signal } = options;
  const refs = ref === undefined ? [] : attemptRefs(ref);
  return inTurn(client, signal, async () => {
    for (let failed = 0; ; failed++) {
      await othersMined(client, signing(client).address, signal);
      try {
        return await attempt(ref === undefined ? options : { ...options, ref: refs[failed] });
      } catch (error) {
        // Too little gas is the same each time.
        const isTaken = isContractError(error, ...TAKEN) || (isUnexplained(error) && options.gasLimit === undefined);
        if (!isTaken || failed + 1 === MAX_POLLS) throw error;
      }
      // Whoever failed in the same block would meet again.
      await sleep((client.pollingMs / 4) * (1 + Math.random() * failed), signal);
    }
  });
}

/**
 * Posts a job, paid by what is approved already or else by a permit in the same transaction. Accounts that are contracts
 * have no key to sign a permit with: they approve first, in a transaction of its own.
 */
export function payAndPost(
  client: Client,
  job: { readonly spec: JobSpec; readonly hint: string },
  options: WriteOptions,
): Promise<Written<"market"> & { readonly jobId: JobId }> {
  const { budget } = job.spec;
  return pay(client, options, async (write) => {
    if ((await allowance(client, budget, write.signal)) < budget) {
      const isContractAccount = await isContract(client, signing(client).address);
      if (!isContractAccount) return postWithPermit(client, { ...job, ...write });
      await approve(client, { spender: client.deployment.market, amount: budget, signal: write.signal });
    }
    return post(client, { ...job, ...write });
  });
}

/** Adds to a job's budget, approving the amount first where that is needed. Throws `JOB_NOT_PROVABLE`. */
export async function payAndFund(
  client: Client,
  spec: JobSpec,
  amount: bigint,
  options: WriteOptions,
): Promise<Written<"market">> {
  if (spec.resolver === NOBODY && !sameAddress(signing(client).address, spec.requester)) {
    throw failure("JOB_NOT_PROVABLE", `Only ${spec.requester} can fund this job: it is a quorum job.`);
  }
  return pay(client, options, async (write) => {
    await approveOnce(client, amount, write.signal);
    return fund(client, { spec, amount, ...write });
  });
}

/** Adds to the account's prepaid balance, approving the amount first where that is needed. */
export function payAndDeposit(client: Client, amount: bigint, options: WriteOptions): Promise<Written<"market">> {
  return pay(client, options, async (write) => {
    await approveOnce(client, amount, write.signal);
    return deposit(client, { amount, ...write });
  });
}

/**
 * Stakes CON, approving it first where that is needed. Other programs may do the same with this key at the same time.
 *
 * @throws ConunError `BALANCE_TOO_LOW`, and what `stake` throws.
 *
 * @example await approveAndStake(client, { amount: con("100") });
 */
export function approveAndStake(
  client: Client,
  { amount, ...options }: { readonly amount: bigint } & WriteOptions,
): Promise<Written<"registry">> {
  return pay(client, options, async (write) => {
    await approveOnce(client, amount, write.signal, client.deployment.registry);
    return stake(client, { amount, ...write });
  });
}

async function approveOnce(
  client: Client,
  amount: bigint,
  signal: AbortSignal | undefined,
  spender: Address = client.deployment.market,
): Promise<void> {
  if ((await allowance(client, amount, signal, spender)) < amount) await approve(client, { spender, amount, signal });
}

/**
 * Checks that the client's account holds an amount for a job. On a closed network, it first draws what is missing from
 * the invitation's quota.
 *
 * @param amount Wei of CON.
 * @throws ConunError `BALANCE_TOO_LOW`, `QUOTA_EXCEEDED`, `SIGNER_MISSING`, `CHAIN_UNAVAILABLE`.
 */
export async function requireBalance(client: Client, amount: bigint, signal?: AbortSignal): Promise<void> {
  await drawAllowance(client, { purpose: "job", amount, signal });
  await requireHeld(client, amount, signal);
}

/** Fails as {@link requireBalance} would, but draws nothing from an invitation. */
export async function checkBalance(client: Client, amount: bigint, signal?: AbortSignal): Promise<void> {
  const wouldDraw = await drawAllowance(client, { purpose: "job", amount, dryRun: true, signal });
  if (!wouldDraw) await requireHeld(client, amount, signal);
}

async function requireHeld(client: Client, amount: bigint, signal?: AbortSignal): Promise<void> {
  const owner = signing(client).address;
  let balance = 0n;
  const isEnough = async () => {
    balance = await getBalance(client, { address: owner, signal });
    return balance >= amount || undefined;
  };
  // A node that lags does not know what has just come in.
  if (await pollUntilFound(isEnough, client.pollingMs / 4, signal)) return;
  throw failure("BALANCE_TOO_LOW", `${owner} holds ${formatCon(balance)} CON, ${formatCon(amount)} CON are needed.`, {
    details: { address: owner, balance, needed: amount },
  });
}

/**
 * Checks that the client's account has an amount prepaid in the market.
 *
 * @param amount Wei of CON.
 * @throws ConunError `PREPAID_TOO_LOW`, `SIGNER_MISSING`, `CHAIN_UNAVAILABLE`.
 */
export async function requirePrepaid(client: Client, amount: bigint, signal?: AbortSignal): Promise<void> {
  const requester = signing(client).address;
  const balance = await getPrepaid(client, { requester, signal });
  if (balance >= amount) return;
  const message = `${requester} has ${formatCon(balance)} CON prepaid, ${formatCon(amount)} CON are needed.`;
  throw failure("PREPAID_TOO_LOW", message, { details: { address: requester, balance, needed: amount } });
}

/** What a contract may take. Throws `BALANCE_TOO_LOW` if the account does not even hold the amount. */
async function allowance(
  client: Client,
  amount: bigint,
  signal: AbortSignal | undefined,
  spender: Address = client.deployment.market,
): Promise<bigint> {
  const owner = signing(client).address;
  const [approved] = await Promise.all([
    getAllowance(client, { owner, spender, signal }),
    (spender === client.deployment.market ? requireBalance : requireHeld)(client, amount, signal),
  ]);
  return approved;
}
