// The network's own pool is managed by a validator, so its administrator changes it with the validator's key.
import { accountOf, connectMember, decide, type OwnDeployment } from "@conun/network-node/internal";
import { type Address, type Client, sameAddress } from "@conun/sdk";
import type { DirectoryMachine } from "@conun/sdk/internal/pools";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { administer } from "../network/access/decisions.ts";
import { foldersHere } from "../network/folders-here.ts";

/** Sends a change as the pool's manager if that validator's folder is on this machine, and otherwise as the user. */
export async function asManager(
  { signal }: Context,
  client: Client,
  manager: Address,
  send: (client: Client) => Promise<unknown>,
): Promise<unknown> {
  const folder = (await foldersHere(client)).find(({ keys }) => sameAddress(accountOf(keys), manager));
  if (folder === undefined) return send(client);
  const validator = await connectMember(folder, signal, undefined, client.deployment as OwnDeployment);
  return send(validator).finally(() => validator.close());
}

/** Ends machines' access and frees their places. The pool's manager then takes them out of the pool. */
export async function removeMachines(
  context: Context,
  client: Client,
  machines: readonly DirectoryMachine[],
): Promise<void> {
  const [here] = await foldersHere(client);
  if (here === undefined) {
    throw cliError("USAGE", "Only the network's administrator can remove its machines.", {
      hint: "Run this command on the server.",
    });
  }
  const { folder } = await administer(context, { member: here.path });
  for (const { owner } of machines) await decide(folder, { kind: "machine-removed", owner }, context.signal);
}
