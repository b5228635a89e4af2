import { payAddressesOf } from "@conun/contracts/internal";
import { Interface, type InterfaceAbi, type Result, type TransactionRequest } from "ethers";
import type { Client } from "../client/client.ts";
import type { ReadOptions } from "../client/read.ts";
import { signing, type WriteOptions } from "../client/write.ts";
import { ConunError } from "../errors/error.ts";
import { answered, revertData } from "../errors/revert.ts";
import type { Address, Hex } from "../protocol/primitives.ts";
import { onNewest } from "../rpc/newest.ts";
import type { TxReceipt } from "../transactions/record.ts";
import { payError } from "./errors.ts";

/** Where CONPAY's own contracts are on a client's chain. */
export const payAddresses = ({ deployment }: Pick<Client, "deployment">): { lines: Address; lists: Address } =>
  payAddressesOf(deployment);

/** A contract for payments. These are no part of a deployment's market, and only who pays loads their ABIs. */
export class PayContract {
  readonly address: Address;
  readonly codec: Interface;
  readonly #client: Client;

  constructor(client: Client, address: Address, abi: InterfaceAbi) {
    this.#client = client;
    this.address = address;
    this.codec = new Interface(abi);
  }

  encode(name: string, args: readonly unknown[]): Hex {
    return this.codec.encodeFunctionData(name, args) as Hex;
  }

  /** @throws ConunError `PAY_CONTRACTS_MISSING`, `PAY_REVERTED`, `CHAIN_UNAVAILABLE`. */
  async read(name: string, args: readonly unknown[], { block, signal }: ReadOptions = {}): Promise<Result> {
    const { provider, chainId } = this.#client;
    const request = { to: this.address, data: this.encode(name, args) };
    const call = (one: TransactionRequest): Promise<string> => provider.call(one);
    const reading =
      block === undefined
        ? onNewest(provider, request, call, (error) => revertData(error) !== undefined)
        : call({ ...request, blockTag: block });
    const data = await this.#explained(answered(reading, `Reading ${name}`, signal));
    if (data === "0x") throw payError("PAY_CONTRACTS_MISSING", `Chain ${chainId} has no contract at ${this.address}.`);
    return this.codec.decodeFunctionResult(name, data);
  }

  /** Read something first: a call to an address without code succeeds. @throws ConunError `PAY_REVERTED`. */
  async write(name: string, args: readonly unknown[], options: WriteOptions = {}): Promise<TxReceipt> {
    const call = { to: this.address, data: this.encode(name, args), kind: name };
    return this.#explained(signing(this.#client).tx.send(call, options));
  }

  async #explained<T>(asked: Promise<T>): Promise<T> {
    try {
      return await asked;
    } catch (cause) {
      const data = cause instanceof ConunError && cause.code === "CONTRACT_REVERTED" ? cause.details.data : undefined;
      const known = typeof data === "string" && data.length >= 10 ? this.codec.parseError(data) : null;
      if (known === null) throw cause;
      const message = `A contract refused: ${known.name}(${known.args.join(", ")}).`;
      throw payError("PAY_REVERTED", message, { cause, details: { errorName: known.name } });
    }
  }
}
