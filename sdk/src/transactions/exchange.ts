// CON for coins and back, on a network of one's own. Others never load this.
import { Interface, isHexString, JsonRpcApiProvider, toQuantity } from "ethers";
import { sleep } from "../abort.ts";
import { getBalance, signPermit } from "../client/actions/token.ts";
import type { Client } from "../client/client.ts";
import { signing } from "../client/write.ts";
import { failure } from "../errors/failure.ts";
import { answered } from "../errors/revert.ts";
import { formatCon } from "../protocol/amounts.ts";
import type { Address, Hex } from "../protocol/primitives.ts";
import { EXCHANGE_GAS, RELAY_METHOD, type RelayedPermit } from "../protocol/relay.ts";
import { sawBlock } from "../rpc/newest.ts";
import { steadyNow } from "../steady-time.ts";
import { TxChain } from "./chain.ts";
import { type FeeMarket, wishedFee } from "./fees.ts";
import type { Exchanged, TxOptions } from "./record.ts";

const EXCHANGE = new Interface([
  "function toCoinsByPermit(address, uint256, uint256, uint8, bytes32, bytes32)",
  "function toCon(address) payable",
]);
/** Milliseconds in which what a member has sent must show at the node that is asked. */
const SHOWN_WITHIN_MS = 60_000;

/** An account's coins, and the wei that it would offer for a unit of gas. */
export interface Purse {
  readonly coins: bigint;
  readonly fee: bigint;
}

export async function purseOf(client: Client, market: Promise<FeeMarket>, signal?: AbortSignal): Promise<Purse> {
  const asked = Promise.all([client.provider.getBalance(signing(client).address), market.then(wishedFee)]);
  const [coins, fee] = await answered(asked, "Reading the gas balance", signal);
  return { coins, fee };
}

/** Exchanges CON that the account has: by a transaction of its own, or by a member's where it cannot pay for one. */
export async function exchangeCon(
  client: Client,
  { amount, purse }: { readonly amount: bigint; readonly purse: Purse },
  options: TxOptions,
): Promise<Exchanged> {
  const { address: holder, tx } = signing(client);
  const [to, { signal }] = [exchangeOf(client), options];
  const { deadline, v, r, s } = await signPermit(client, { spender: to, amount, signal });
  if (purse.coins < EXCHANGE_GAS * purse.fee) {
    const permit = { holder, amount: toQuantity(amount) as Hex, deadline, v, r, s };
    return { amount, hash: await relay(client, permit, signal), isRelayed: true };
  }
  const kind = "toCoinsByPermit";
  const data = EXCHANGE.encodeFunctionData(kind, [holder, amount, deadline, v, r, s]) as Hex;
  return { amount, hash: (await tx.send({ to, data, kind }, options)).hash, isRelayed: false };
}

/** See `toCoins`. */
export async function takeCoins(client: Client, amount: bigint, options: TxOptions): Promise<Exchanged> {
  const [{ address }, { signal }] = [signing(client), options];
  const [purse, balance] = await Promise.all([look(client, signal), getBalance(client, { address, signal })]);
  if (amount <= 0n) throw failure("AMOUNT_INVALID", "An amount of zero exchanges nothing.");
  if (amount <= balance) return exchangeCon(client, { amount, purse }, options);
  throw failure("BALANCE_TOO_LOW", `${address} holds ${formatCon(balance)} CON, ${formatCon(amount)} CON are needed.`, {
    details: { address, balance, needed: amount },
  });
}

/** See `toCon`. */
export async function returnCoins(client: Client, wanted: bigint | undefined, options: TxOptions): Promise<Exchanged> {
  const { address, tx } = signing(client);
  const { coins, fee } = await look(client, options.signal);
  const most = coins - EXCHANGE_GAS * fee;
  const amount = wanted ?? most;
  if (wanted !== undefined && wanted <= 0n) throw failure("AMOUNT_INVALID", "An amount of zero exchanges nothing.");
  if (amount <= 0n || amount > most) {
    const spare = most > 0n ? `${formatCon(most)} of it can go back` : "nothing of it can go back";
    throw failure("BALANCE_TOO_LOW", `${address} has ${formatCon(coins)} CON for gas; ${spare}.`, {
      hint: "The exchange takes a little gas itself. Without an amount, all goes back that can.",
      details: { address, balance: coins, needed: amount },
    });
  }
  const data = EXCHANGE.encodeFunctionData("toCon", [address]) as Hex;
  const { hash } = await tx.send({ to: exchangeOf(client), data, value: amount, kind: "toCon" }, options);
  return { amount, hash, isRelayed: false };
}

function look(client: Client, signal: AbortSignal | undefined): Promise<Purse> {
  exchangeOf(client);
  return purseOf(client, new TxChain(client.provider).feeMarket(), signal);
}

function exchangeOf({ chainId, deployment: { exchange } }: Client): Address {
  if (exchange !== undefined) return exchange;
  throw failure("DEPLOYMENT_UNKNOWN", `The deployment on chain ${chainId} names no exchange.`, {
    hint: "CON pays for gas only on private networks. Here the native token does.",
  });
}

async function relay(client: Client, permit: RelayedPermit, signal: AbortSignal | undefined): Promise<Hex> {
  const { provider, pollingMs } = client;
  const refusal = (why: string, cause?: unknown) =>
    failure("RELAY_REFUSED", `No validator exchanged CON of ${permit.holder} for gas. ${why}`, { cause });
  if (!(provider instanceof JsonRpcApiProvider)) throw refusal("The provider does not speak JSON-RPC.");
  const hash: unknown = await answered(provider.send(RELAY_METHOD, [permit]), "Asking", signal).catch((error) => {
    throw error?.code === "CHAIN_REFUSED" ? refusal(error.message.replace(/\p{C}+/gu, " "), error) : error;
  });
  if (!isHexString(hash, 32)) throw refusal("The answer names no transaction.");
  // The next question may go to another member, which is a moment behind.
  for (const end = steadyNow() + SHOWN_WITHIN_MS; steadyNow() < end; await sleep(pollingMs / 4, signal)) {
    const receipt = await answered(provider.getTransactionReceipt(hash), "Looking for the exchange", signal);
    if (receipt === null) continue;
    sawBlock(provider, receipt.blockNumber);
    return hash;
  }
  throw refusal(`The transaction ${hash} that one has named is in no block.`);
}
