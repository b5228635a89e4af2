import { AsyncLocalStorage } from "node:async_hooks";
import { type Client, chainError, failure, type Hex, silenceOf, type TxReceipt } from "@conun/sdk";
import { x402Facilitator } from "@x402/core/facilitator";
import type { FacilitatorClient } from "@x402/core/server";
import type { SupportedResponse } from "@x402/core/types";
import { AuthCaptureEvmScheme } from "@x402/evm/auth-capture/facilitator";
import {
  BatchSettlementEvmScheme,
  type BatchSettlementFacilitatorEvmSigner,
} from "@x402/evm/batch-settlement/facilitator";
import { ExactEvmScheme } from "@x402/evm/exact/facilitator";
import type { Log } from "viem";
import { gasLimitOf, isRevert, MAX_GAS, TooMuchGas } from "../gas-limit.ts";
import { encodeCall, networkOf, x402Signer } from "../signer.ts";
import { Refusal } from "./types.ts";

/** What the facilitator did on the chain for one payment. x402's schemes tell neither, and take every failure for the payer's. */
export interface Errand {
  /** Under which its transaction is kept. */
  readonly ref?: string;
  /** The most gas that its transaction may use. */
  readonly gasCap?: bigint;
  receipt?: TxReceipt;
  /** Whether its transaction was mined and failed: gas was spent for nothing. */
  wasReverted?: boolean;
  /** What went wrong on the seller's side, or the seller's own reason to refuse. */
  trouble?: unknown;
}

const errands = new AsyncLocalStorage<Errand>();

/** Runs something that asks the facilitator. Throws the seller's own trouble, if there was any. */
export async function onErrand<T>(errand: Errand, run: () => Promise<T>): Promise<T> {
  const [ended] = await Promise.allSettled([errands.run(errand, run)]);
  if (errand.trouble !== undefined && errand.receipt === undefined) throw errand.trouble;
  if (ended.status === "rejected") throw ended.reason;
  return ended.value;
}

/** x402's facilitator, in this process. Its transactions go through the client's manager, as all others of the account. */
export function facilitatorOf(client: Client): FacilitatorClient {
  const signer = facilitatorSigner(client);
  const network = networkOf(client);
  const facilitator = new x402Facilitator()
    .register(network, new BatchSettlementEvmScheme(signer))
    .register(network, new AuthCaptureEvmScheme(signer))
    .register(network, new ExactEvmScheme(signer));
  return {
    verify: (payment, requirements) => facilitator.verify(payment, requirements),
    settle: (payment, requirements) => facilitator.settle(payment, requirements),
    getSupported: async () => facilitator.getSupported() as SupportedResponse,
  };
}

function facilitatorSigner(client: Client): BatchSettlementFacilitatorEvmSigner {
  const { address, readContract } = x402Signer(client, MAX_GAS);
  const errand = (): Errand => errands.getStore() ?? {};
  /** The schemes hand messages on to the payer, and those of a node may hold its address with a key. */
  const fail = (error: unknown, isOwn: boolean): never => {
    if (isOwn) errand().trouble ??= error;
    throw new Error(isOwn ? "unexpected_settle_error" : "transaction_reverted");
  };
  const failedRead = (error: unknown): never => {
    const known = chainError(error, "Checking a payment");
    return fail(known, silenceOf(known) !== undefined);
  };
  const unused = async (): Promise<never> => {
    throw failure("UNEXPECTED", "No scheme that is offered needs this of its facilitator.");
  };
  return {
    getAddresses: () => [address],
    readContract: (call) => readContract(call).catch(failedRead),
    getCode: ({ address: of }) => client.provider.getCode(of).then((code) => code as Hex, failedRead),
    writeContract: async (call) => {
      const { ref = crypto.randomUUID(), gasCap } = errand();
      try {
        const sent = { to: call.address, data: encodeCall(call), kind: call.functionName };
        const gasLimit = await gasLimitOf(client, sent, gasCap);
        errand().receipt = (await client.tx?.send(sent, { ref, gasLimit })) as TxReceipt;
        return errand().receipt?.hash as Hex;
      } catch (error) {
        if (error instanceof TooMuchGas) return fail(new Refusal("gas_limit_exceeded", error.message), true);
        errand().wasReverted = (await client.tx?.record(ref))?.status === "reverted";
        return fail(error, errand().wasReverted !== true && !isRevert(error));
      }
    },
    waitForTransactionReceipt: async () => ({ status: "success", logs: errand().receipt?.logs as unknown as Log[] }),
    verifyTypedData: unused,
    sendTransaction: unused,
  };
}
