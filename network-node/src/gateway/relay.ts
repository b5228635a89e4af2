import { coinExchangeAbi } from "@conun/contracts";
import type { Address, Client, Hex } from "@conun/sdk";
import type { RelayedPermit, TransactionManager } from "@conun/sdk/internal";
import { EXCHANGE_GAS } from "@conun/sdk/protocol";
import { Interface, isCallException } from "ethers";
import { z } from "zod";
import type { MemberFolder } from "../folder/folder.ts";
import { type Call, CODES, Refusal, type Refused, refused } from "./calls.ts";
import type { DiskBudget } from "./disk-budget.ts";
import { RelayBudget } from "./relay-budget.ts";

const EXCHANGE = new Interface(coinExchangeAbi);
/** Gas that a member pays for at most. An account that delegates to code could use any amount. */
const MOST_GAS = 250_000n;
/** An account is short of coins below so many exchanges' gas: more than one, for it may have seen another fee. */
const SHORT_BELOW = 4n;
/** Exchanges that are on their way at a time. */
const AT_ONCE = 64;
/** What a request for an exchange costs its client. */
export const RELAY_POINTS = 500;
/** What an exchange adds to the chain. */
const EXCHANGE_BYTES = 3_000;
/** What nodes say of a call that reverts. */
const REVERTED = 3;

const hex = (digits: string) =>
  z.custom<Hex>((text) => typeof text === "string" && RegExp(`^0x${digits}$`, "i").test(text));
const word = hex("[\\da-f]{64}");
const parameters: z.ZodType<[RelayedPermit]> = z.tuple([
  z.object({
    holder: hex("[\\da-f]{40}").transform((text) => text.toLowerCase() as Address),
    amount: hex("[\\da-f]{1,64}"),
    deadline: z.int().nonnegative(),
    v: z.int().min(27).max(28),
    r: word,
    s: word,
  }),
]);

export type Relayed = Refused | (Pick<Call, "jsonrpc" | "id"> & { readonly result: Hex });

type Signing = Client & { readonly address: Address; readonly tx: TransactionManager };

/** Exchanges CON for coins on behalf of accounts that have none to pay for that with. The member pays the gas. */
export class Relay {
  readonly #folder: MemberFolder;
  readonly #disk: DiskBudget;
  readonly #budget = new RelayBudget();
  /** By holder. */
  readonly #running = new Map<string, Promise<unknown>>();
  readonly #connected: () => Promise<Client>;

  constructor(folder: MemberFolder, disk: DiskBudget, connected: () => Promise<Client>) {
    this.#connected = connected;
    this.#disk = disk;
    this.#folder = folder;
  }

  /** Answers when the exchange is in a block. What another member might do, it refuses so that clients ask the next. */
  async answer({ id, params }: Call, caller: string): Promise<Relayed> {
    const [permit] = parameters.safeParse(params).data ?? [];
    if (permit === undefined) return refused(id, CODES.params, "a permit has holder, amount, deadline, v, r and s");
    try {
      return { jsonrpc: "2.0", id, result: await this.#exchange(await this.#connected(), permit, caller) };
    } catch (error) {
      if (error instanceof Refusal) return refused(id, error.code, error.message);
      if (!isCallException(error))
        return refused(id, CODES.down, "this validator's exchanges are temporarily unavailable");
      const reverted = { code: REVERTED, message: "execution reverted", data: error.data ?? "0x" };
      return { jsonrpc: "2.0", id, error: reverted };
    }
  }

  async #exchange(client: Client, permit: RelayedPermit, caller: string): Promise<Hex> {
    const { holder, amount, deadline, v, r, s } = permit;
    const { provider, address: member, tx } = client as Signing;
    const kind = "toCoinsByPermit";
    const data = EXCHANGE.encodeFunctionData(kind, [holder, amount, deadline, v, r, s]) as Hex;
    const call = { to: this.#folder.genesis.deployment.exchange, data };
    const [coins, own, { maxFeePerGas }] = await Promise.all([
      provider.getBalance(holder),
      provider.getBalance(member),
      provider.getFeeData(),
    ]);
    const fee = maxFeePerGas ?? 0n;
    const quoted = fee + (this.#disk.quote(caller) ?? 0n);
    if (coins >= SHORT_BELOW * EXCHANGE_GAS * quoted)
      throw new Refusal(CODES.rejected, "the account can pay for this itself");
    if (coins + BigInt(amount) < EXCHANGE_GAS * quoted) {
      throw new Refusal(CODES.rejected, "the amount would not pay for the gas of one transaction");
    }
    await provider.call({ ...call, from: member, gasLimit: MOST_GAS });

    // Only now: a permit that does not hold keeps nobody waiting, and costs nothing.
    const earlier = this.#running.get(holder);
    if (earlier !== undefined) return earlier.then(() => this.#exchange(client, permit, caller));
    if (this.#running.size >= AT_ONCE || !this.#budget.take(MOST_GAS * fee, own)) {
      throw new Refusal(CODES.limit, "too many requests: this validator pays for no more exchanges now");
    }
    this.#disk.spend(caller, EXCHANGE_BYTES);
    const sent = tx.send({ ...call, kind }, { gasLimit: MOST_GAS }).finally(() => this.#running.delete(holder));
    this.#running.set(
      holder,
      sent.catch(() => undefined),
    );
    return (await sent).hash;
  }
}
