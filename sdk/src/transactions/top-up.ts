import pLimit from "p-limit";
import { abortable } from "../abort.ts";
import { isContract } from "../client/account.ts";
import { getBalance } from "../client/actions/token.ts";
import type { Client } from "../client/client.ts";
import { signing } from "../client/write.ts";
import { isContractError } from "../errors/contracts.ts";
import { ConunError } from "../errors/error.ts";
import { failure } from "../errors/failure.ts";
import { drawAllowance } from "../extensions/client.ts";
import { formatCon } from "../protocol/amounts.ts";
import { sameAddress } from "../protocol/primitives.ts";
import { TxChain } from "./chain.ts";
import { exchangeCon, purseOf } from "./exchange.ts";
import type { TransactionManager } from "./manager.ts";
import type { Exchanged, TxCall } from "./record.ts";
import { conTakenBy, mayLack, topUpAmount, USUAL } from "./top-up-amount.ts";

// From here, so that all of it is one file in a bundle.
export { returnCoins, takeCoins } from "./exchange.ts";

/** Exchanges that are tried for one transaction: another program with this key may take a permit's number. */
const ATTEMPTS = 3;
/** Gas of the cheapest transaction. */
const LEAST_GAS = 21_000n;
const HINT =
  "Here CON pays for gas, and a thousandth is plenty: have some sent to the account, or spend a little less.";

/** What is about to be sent. */
interface Ahead {
  readonly transactions: number;
  /** Wei of coins that go with them. */
  readonly value: bigint;
  /** Wei of CON that they take; asked for only where coins are short. */
  readonly con: () => bigint;
}

/**
 * The client's sender on a network where CON pays for gas: where the account's coins do not reach for a transaction, it
 * exchanges some CON first.
 */
export function withTopUp(client: Client, onTopUp?: (exchanged: Exchanged) => void): TransactionManager {
  const { address, tx } = signing(client);
  const chain = new TxChain(client.provider);
  /** One look at a time: transactions keep their order, and one exchange serves them all. */
  const turns = pLimit(1);
  const underWay = new Set<{ readonly value: bigint }>();
  let stopping = new AbortController();

  const look = async (ahead: Ahead, signal: AbortSignal) => {
    const purse = await purseOf(client, chain.recentFeeMarket(), signal);
    const value = [...underWay].reduce((sum, one) => sum + one.value, ahead.value);
    const need = { ...purse, value, transactions: underWay.size + ahead.transactions };
    // A contract signs no permit, and its owners pay its gas.
    if (!mayLack(need) || (await isContract(client, address))) return { purse, amount: 0n };
    const taken = ahead.con();
    let held = await getBalance(client, { address, signal });
    // A gas allowance that is used up leaves the usual error below.
    const isShort = held < taken + value + USUAL;
    if (isShort && (await drawAllowance(client, { purpose: "gas", amount: 0n, signal }).catch(() => false))) {
      held = await getBalance(client, { address, signal });
    }
    // More than there is: an approval without a limit, or something that the contract refuses in better words.
    const amount = topUpAmount(need, taken > held ? held : held - taken);
    if (amount > 0n || taken > held || purse.coins >= ahead.value + LEAST_GAS * purse.fee) return { purse, amount };
    const spent = taken + ahead.value;
    const beside = spent === 0n ? "" : ` beside the ${formatCon(spent)} CON that it spends`;
    const message = `${address} holds ${formatCon(held + purse.coins)} CON, which leaves nothing for gas${beside}.`;
    throw failure("GAS_TOO_LOW", message, { hint: HINT, details: { address } });
  };

  const provide = async (ahead: Ahead, given: AbortSignal | undefined): Promise<void> => {
    const signal = AbortSignal.any([stopping.signal, ...(given === undefined ? [] : [given])]);
    signal.throwIfAborted();
    for (let attempt = 1, found = await look(ahead, signal); found.amount > 0n; attempt++) {
      try {
        const exchanged = await exchangeCon(client, found, { signal });
        return onTopUp?.(exchanged);
      } catch (error) {
        // Another program may have done it meanwhile, or a member whose answer was lost.
        found = await look(ahead, signal);
        if (found.amount > 0n && (attempt === ATTEMPTS || !isContractError(error, "ERC2612InvalidSigner"))) throw error;
      }
    }
  };

  const begin = async (call: TxCall, signal: AbortSignal | undefined, sent: { readonly value: bigint }) => {
    // Who exchanges by hand has looked at the coins.
    if (!sameAddress(client.deployment.exchange, call.to)) {
      await provide({ transactions: 1, ...sent, con: () => conTakenBy(call, client.deployment) }, signal);
    }
    if (signal?.aborted !== true) underWay.add(sent);
  };

  return {
    address,
    start: () => {
      stopping = new AbortController();
      return tx.start();
    },
    stop: () => {
      stopping.abort(failure("TX_STOPPED", "The transaction manager was stopped."));
      return tx.stop();
    },
    pending: () => tx.pending(),
    record: (ref) => tx.record(ref),
    idle: (signal) => tx.idle(signal),
    // For two, so that the look before the transaction itself finds enough although fees have risen.
    topUp: (con, signal) =>
      abortable(
        turns(() => provide({ transactions: 2, value: 0n, con: () => con }, signal)),
        signal,
      ),
    send: async (call, options = {}) => {
      const sent = { value: call.value ?? 0n };
      try {
        await abortable(turns(begin, call, options.signal, sent), options.signal);
        return await tx.send(call, options);
      } catch (error) {
        if (!(error instanceof ConunError) || error.code !== "GAS_TOO_LOW") throw error;
        throw failure("GAS_TOO_LOW", error.message, { hint: HINT, cause: error.cause, details: error.details });
      } finally {
        underWay.delete(sent);
      }
    },
  };
}
