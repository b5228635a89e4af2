import { conText } from "@conun/cli-kit/internal";
import { address, con, failure, formatCon, getGasFunds, type Hex } from "@conun/sdk";
import { workerError } from "../errors.ts";
import { ampleGas, usualGas } from "../strategy/gas-supply.ts";
import type { CommandContext } from "./context.ts";
import { operatorAddress } from "./operator.ts";
import { asOwner, type Owner, type OwnerOptions } from "./owner.ts";

export interface GasOption {
  /** CON that the operator gets for gas. */
  readonly gas?: string;
}

/** What an owner gives its operator for gas, beside something else that it is asked about. */
export interface GasGift {
  /** Wei; zero where it has enough, or CON does not pay for gas. */
  readonly amount: bigint;
  /** A sentence for the question, with a space before it. */
  readonly told: string;
  give(): Promise<void>;
}

/** What the owner keeps at least for its own gas, so that no later step of a command lacks it. */
export const OWN_GAS = con("0.001");

/**
 * Plans the operator's gas: nothing is sent before it is known that the owner has it.
 *
 * @param staked Wei of CON that the command stakes besides.
 * @throws WorkerError `BALANCE_TOO_LOW`; `USAGE` for an amount on a network where CON does not pay for gas.
 */
export async function planGas(
  { loaded, out }: CommandContext,
  { client, owner, signal }: Owner,
  { operator, gas, staked = 0n }: GasOption & { readonly operator: Hex; readonly staked?: bigint },
): Promise<GasGift> {
  if (client.deployment.exchange === undefined) {
    if (gas === undefined) return { amount: 0n, told: "", give: async () => undefined };
    throw workerError("USAGE", "CON does not pay for gas on this network.", {
      hint: `Send native tokens for gas to ${operator}.`,
    });
  }
  const [has, funds] = await Promise.all([
    getGasFunds(client, { address: operator, signal }),
    getGasFunds(client, { address: owner, signal }),
  ]);
  const amount = gas === undefined ? usualGas(has, loaded.config.gas.min_balance) : con(gas);
  if (funds < staked + amount + OWN_GAS) {
    const uses = `${staked === 0n ? "" : `${conText(staked)} are to be staked, `}${conText(amount)} are the operator's gas`;
    throw workerError(
      "BALANCE_TOO_LOW",
      `The wallet ${owner} holds ${conText(funds)}; ${uses}, and the wallet needs a little for its own gas.`,
      {
        hint: `${conText(staked + amount + OWN_GAS - funds)} are missing: have them sent, or name a smaller amount.`,
      },
    );
  }
  const give = async (): Promise<void> => {
    if (amount === 0n) return;
    await client.tx?.send({ to: operator, data: "0x", value: amount, kind: "gas" }, { signal });
    out.note(`The operator got ${conText(amount)} for gas and for defending its results.`);
  };
  return { amount, told: amount === 0n ? "" : ` It gets ${conText(amount)} for gas.`, give };
}

/** `stake gas [CON]`: gives an operator more for gas. */
export function stakeGas(
  context: CommandContext,
  given: string | undefined,
  options: OwnerOptions & { readonly operator?: string },
): Promise<void> {
  const { loaded } = context;
  return asOwner(context, options, async (owner) => {
    const named = options.operator;
    const operator = named === undefined ? await operatorAddress(loaded) : address(named, "--operator");
    const gas = given ?? formatCon(ampleGas(loaded.config.gas.min_balance));
    const { amount, give } = await planGas(context, owner, { operator, gas });
    if (amount === 0n) throw failure("AMOUNT_INVALID", "The amount is zero.");
    await owner.agree(`Give ${operator} ${conText(amount)} for gas?`);
    await give();
    return { operator, gas: amount };
  });
}
