import type { Address } from "@conun/sdk";
import { abortable } from "@conun/sdk/internal";
import { type PayContract, payError } from "@conun/sdk/pay";
import { gasLimitOf, isRevert, TooMuchGas } from "../gas-limit.ts";
import type { Allowance } from "../seller/allowance.ts";
import type { KeeperParts } from "./keeper.ts";

export interface Errand {
  readonly contract: PayContract;
  readonly name: string;
  readonly args: readonly unknown[];
  /** Who wants it, and whose allowance it takes. */
  readonly account: Address;
  readonly allowance: Allowance;
  /** Runs when it is known to succeed, before it is sent. */
  readonly before?: () => Promise<void>;
}

/** Sends what strangers have signed, at the hub's cost: only what succeeds, within limits. */
export class Relay {
  readonly #hub: KeeperParts;
  readonly #last = new Map<Address, Promise<unknown>>();

  constructor(hub: KeeperParts) {
    this.#hub = hub;
  }

  /** One at a time for an account, so that the same signature twice costs gas once. */
  send(errand: Errand): Promise<void> {
    const sent = (this.#last.get(errand.account) ?? Promise.resolve()).then(() => this.#send(errand));
    const over: Promise<unknown> = sent
      .catch(() => undefined)
      .then(() => this.#last.get(errand.account) === over && this.#last.delete(errand.account));
    this.#last.set(errand.account, over);
    return sent;
  }

  async #send({ contract, name, args, account, allowance, before }: Errand): Promise<void> {
    const { client, onEvent, signal } = this.#hub;
    const requireAllowance = (): void => {
      if (!allowance.allows(account)) throw payError("PAY_HUB_BUSY", "It has sent all that it pays the gas of today.");
    };
    const refused = (error: unknown): never => {
      if (error instanceof TooMuchGas) throw payError("PAY_HUB_REFUSED", error.message);
      throw isRevert(error) ? payError("PAY_HUB_REFUSED", `The chain refuses this ${name}.`) : error;
    };
    requireAllowance();
    const call = { to: contract.address, data: contract.encode(name, args), kind: name };
    const gasLimit = await abortable(gasLimitOf(client, call), signal).catch(refused);
    // Others have come while the chain was asked.
    requireAllowance();
    allowance.use(account);
    await before?.();
    const { hash, gasUsed, blockNumber } = await contract.write(name, args, { gasLimit, signal }).catch(refused);
    this.#hub.watcher.expect(blockNumber);
    onEvent({ type: "sent", what: name, count: 1, hash, gas: gasUsed });
  }
}
