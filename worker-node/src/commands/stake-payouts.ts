import { conText } from "@conun/cli-kit/internal";
import { address, approve, con, failure, getOwnerOf, sameAddress } from "@conun/sdk";
import type { CommandContext } from "./context.ts";
import { operatorAddress } from "./operator.ts";
import { asOwner, type OwnerOptions } from "./owner.ts";

/** Sets how much of the owner's CON a coordinator may take to pay its public nodes. */
export async function stakePayouts(
  context: CommandContext,
  given: string,
  options: OwnerOptions & { readonly operator?: string },
): Promise<void> {
  const amount = con(given);
  const operator =
    options.operator === undefined ? await operatorAddress(context.loaded) : address(options.operator, "--operator");
  await asOwner(context, options, async ({ client, owner, signal, agree }) => {
    if (amount > 0n && !sameAddress(await getOwnerOf(client, { operator, signal }), owner)) {
      throw failure("ARGUMENT_INVALID", `${operator} is not an operator of ${owner}.`, {
        hint: "Check the address and the wallet, or authorise it first: conun-worker stake setup AMOUNT",
      });
    }
    await agree(`Let the operator ${operator} take up to ${conText(amount)} from this wallet to pay public nodes?`);
    await approve(client, { spender: operator, amount, signal });
    context.out.note(`The payout allowance of ${operator} is now ${conText(amount)}.`);
    return { payoutAllowance: amount };
  });
}
