import type { TransactionReceipt } from "ethers";
import { failure } from "../errors/failure.ts";
import { type ContractAt, type ContractName, kindOf } from "../protocol/abi/contracts.ts";
import type { ContractEvent } from "../protocol/events.ts";
import { type Address, type Hex, sameAddress } from "../protocol/primitives.ts";
import type { TransactionManager } from "../transactions/manager.ts";
import type { TxLogs, TxOptions, TxReceipt } from "../transactions/record.ts";
import { contractAddress } from "./address.ts";
import type { Client } from "./client.ts";
import { decodeEvent } from "./events/decode.ts";
import { requireCurrentMarket } from "./outdated.ts";
import { type ContractArguments, encodeCall, type FunctionName } from "./read.ts";

/** What a write gives: the confirmed transaction and the events of the called contract in it. */
export interface Written<C extends ContractName> {
  readonly receipt: TxReceipt;
  readonly events: readonly ContractEvent<C>[];
}

/** The market's functions that post jobs or claim batches. */
const NEW_WORK = /^(post|claim)/;

/** What every write takes beside its own parameters. */
export type WriteOptions = TxOptions;

/**
 * Calls a function of one of CONUN's contracts in a transaction and waits until it is confirmed.
 *
 * @param value Wei of the chain's own coin that go with it; none if left out.
 * @throws ConunError `SIGNER_MISSING`, `ARGUMENT_INVALID`, `MARKET_OUTDATED`, and what {@link TransactionManager.send} throws.
 */
export async function writeContract<C extends ContractName, F extends FunctionName<C> | (string & {}) = string>(
  client: Client,
  contract: ContractAt<C>,
  name: F,
  args: ContractArguments<C, F>,
  options: WriteOptions = {},
  value?: bigint,
): Promise<Written<C>> {
  signing(client);
  if (kindOf(contract) === "market" && NEW_WORK.test(name)) requireCurrentMarket(client);
  return sendCall(client, contract, { kind: name, data: encodeCall(kindOf(contract), name, args) }, options, value);
}

/** The same for a call that is encoded already; `kind` names its function. */
export async function sendCall<C extends ContractName>(
  client: Client,
  contract: ContractAt<C>,
  encoded: { readonly kind: string; readonly data: Hex },
  options: WriteOptions,
  value?: bigint,
): Promise<Written<C>> {
  const { tx } = signing(client);
  const call = { to: contractAddress(client, contract), ...encoded };
  const receipt = await tx.send(value === undefined ? call : { ...call, value }, pickTxOptions(options));
  return { receipt, events: eventsOf(client, contract, receipt) };
}

/**
 * The events of one contract in a receipt: one of the SDK's, or a node's own as ethers gives it.
 *
 * @example
 * const receipt = await client.provider.getTransactionReceipt(hash);
 * if (receipt !== null) for (const { name } of eventsOf(client, "market", receipt)) console.log(name);
 */
export function eventsOf<C extends ContractName>(
  client: Client,
  contract: ContractAt<C>,
  receipt: TxLogs | TransactionReceipt,
): ContractEvent<C>[] {
  const own = contractAddress(client, contract);
  const { blockNumber, blockHash, hash: transactionHash } = receipt as TxLogs;
  return receipt.logs
    .filter((log) => sameAddress(log.address, own))
    .map((log) => {
      const logIndex = "logIndex" in log ? log.logIndex : log.index;
      const place = { address: log.address as Address, blockNumber, blockHash, transactionHash, logIndex };
      return decodeEvent(kindOf(contract), log, place);
    })
    .filter((event) => event !== undefined);
}

/** The parts of a client that sign. Throws `SIGNER_MISSING` if it has none. */
export function signing(client: Client): {
  tx: TransactionManager;
  address: Address;
  signer: NonNullable<Client["signer"]>;
} {
  const { tx, address, signer } = client;
  if (tx === undefined || address === undefined || signer === undefined) {
    throw failure("SIGNER_MISSING", "This needs a signature, and the client has no signer.");
  }
  return { tx, address, signer };
}

function pickTxOptions(options: WriteOptions): TxOptions {
  const { signal, ref, confirmations, gasLimit, maxFeePerGas, simulate, onPending, onSent } = options;
  const given = { signal, ref, confirmations, gasLimit, maxFeePerGas, simulate, onPending, onSent };
  return Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined)) as TxOptions;
}
