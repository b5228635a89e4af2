import { withClient } from "@conun/cli-kit/internal";
import { accountOf, connectMember } from "@conun/network-node/internal";
import { type Address, failure, getBalance, transfer } from "@conun/sdk";
import type { NetworkDefinition } from "@conun/sdk/internal/node";
import { membersIn, membersQuestion } from "@conun/sdk/members";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { COMMAND } from "../../name.ts";
import { conText } from "../../output/output.ts";
import { requireReceiver } from "../receiver.ts";
import { foldersHere } from "./folders-here.ts";

/** `conun wallet fund` on a network of one's own: a member whose folder is on this machine gives CON of its account. */
export async function fundByMember(
  context: Context,
  network: NetworkDefinition,
  { to, amount }: { readonly to: Address; readonly amount: bigint },
): Promise<void> {
  const { dryRun, out, signal } = context;
  requireReceiver(network.deployment, to);
  const folders = await foldersHere(network);
  if (folders.length === 0) throw await whomToAsk(context, network, to);
  const held = await withClient({ ...network, signal }, (client) =>
    Promise.all(folders.map(({ keys }) => getBalance(client, { address: accountOf(keys), signal }))),
  );
  const folder = folders.find((_, index) => (held[index] as bigint) >= amount);
  if (folder === undefined) {
    const has = folders.map(({ settings }, index) => `"${settings.name}" holds ${conText(held[index] as bigint)}`);
    throw failure("BALANCE_TOO_LOW", `${conText(amount)} is needed, but ${has.join(", ")}.`, {
      hint: "Give a smaller --amount.",
    });
  }
  if (!dryRun) {
    const member = await connectMember(folder, signal, [...network.rpc]);
    await transfer(member, { to, amount, signal }).finally(() => member.close());
  }
  const { name } = folder.settings;
  out.result(
    { ok: true, address: to, con: amount, gas: 0n, member: name, ...(dryRun && { dryRun }) },
    `${to} ${dryRun ? "would get" : "got"} ${conText(amount)} from the validator "${name}"; CON also pays for gas`,
  );
}

async function whomToAsk({ signal }: Context, network: NetworkDefinition, to: Address): Promise<Error> {
  const asked = membersQuestion(network.deployment.members as Address);
  const answer = await withClient({ ...network, signal }, async ({ rpc }) => rpc?.ask(asked));
  const members = membersIn(answer?.result) ?? [];
  const named = members.map(({ name, url }) => `${name} (${url})`).join(", ");
  return cliError(
    "USAGE",
    "On this network, only a validator can fund accounts, and no validator's folder is on this machine.",
    {
      hint: `Ask the operator of ${named || "a validator"} to run \`${COMMAND} wallet fund ${to}\`, or ask any CON holder to send you some.`,
    },
  );
}
