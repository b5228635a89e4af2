import { stakeAmount } from "@conun/cli-kit/internal";
import { address, earlierClients, getCredit, withdraw } from "@conun/sdk";
import { moveStake, planStakeMove } from "../cli/move-stake.ts";
import type { CommandContext } from "./context.ts";
import { operatorAddress, unlockOperator } from "./operator.ts";
import { asOwner, type OwnerOptions } from "./owner.ts";
import { scopedStakeText } from "./stake-allocation.ts";

const LATER = "Open results keep their bonds until they are final; run this command again then.";
const AUTHORISE =
  "Run `conun-worker init --owner ADDRESS` on the operator's machine, and then the command that it prints.";

/** `conun-worker stake move`: after an upgrade, allocates an operator's stake in the new market. */
export function stakeMove(
  context: CommandContext,
  options: OwnerOptions & { readonly operator?: string },
): Promise<void> {
  const { loaded, out } = context;
  return asOwner(context, options, async ({ client, owner, signal, agree }) => {
    const isHere = options.operator === undefined;
    const operator = isHere ? await operatorAddress(loaded) : address(options.operator, "--operator");
    const moves = await planStakeMove(client, operator, signal);
    const credited = [];
    for (const earlier of await earlierClients(client)) {
      if ((await getCredit(earlier, { owner, signal })) > 0n) credited.push(earlier);
    }
    const steps = [
      ...(moves.length === 0
        ? []
        : [`move the stake of ${operator} (${scopedStakeText(moves)}) to the market ${client.deployment.market}`]),
      ...(credited.length === 0 ? [] : ["withdraw your earnings from the earlier market"]),
    ];
    if (steps.length === 0) return out.note("Nothing is left in an earlier market.");
    const signer = isHere && moves.length > 0 ? await unlockOperator(loaded, client.chainId, signal) : undefined;
    await agree(`Do you want to ${steps.join(", and ")}?`);
    const missing = await moveStake(client, { operator, signer }, moves, signal);
    for (const earlier of credited) await withdraw(earlier, { owner, signal });
    if (moves.length > 0)
      out.note("The worker finishes what is open in the old market, and then switches to the new one.");
    if (missing > 0n)
      out.note(`${stakeAmount(missing)} are not allocated yet. ${isHere ? LATER : `${AUTHORISE} ${LATER}`}`);
    return undefined;
  });
}
