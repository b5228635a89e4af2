import { type Address, chainError } from "@conun/sdk";
import { type PayContract, payError } from "@conun/sdk/pay";
import { abortable } from "@conun/sdk/pay/parts";
import type { Allowance } from "../seller/allowance.ts";
import { isRevert } from "./batches.ts";
import type { KeeperParts } from "./keeper.ts";

/** A wallet that is a contract could burn any amount. Enough where new storage costs five times the usual. */
const MOST_GAS = 1_500_000n;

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
    const { client, address: from, onEvent, signal } = this.#hub;
    const requireAllowance = (): void => {
      if (!allowance.allows(account)) throw payError("PAY_HUB_BUSY", "It has sent all that it pays the gas of today.");
    };
    const refused = (error: unknown): never => {
      throw isRevert(error) ? payError("PAY_HUB_REFUSED", `The chain refuses this ${name}.`) : error;
    };
    requireAllowance();
    const asked = client.provider.estimateGas({ from, to: contract.address, data: contract.encode(name, args) });
    const gas = await abortable(asked, signal).catch((error) => refused(chainError(error, `Trying out a ${name}`)));
    if (gas > MOST_GAS) throw payError("PAY_HUB_REFUSED", `This ${name} takes more than ${MOST_GAS} gas.`);
    // Others have come while the chain was asked.
    requireAllowance();
    allowance.use(account);
    await before?.();
    // With room for what others change meanwhile.
    const { hash, gasUsed, blockNumber } = await contract
      .write(name, args, { gasLimit: 2n * gas, signal })
      .catch(refused);
    this.#hub.watcher.expect(blockNumber);
    onEvent({ type: "sent", what: name, count: 1, hash, gas: gasUsed });
  }
}
