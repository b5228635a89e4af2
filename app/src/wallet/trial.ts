import { reader } from "../data/conun.ts";
import { network } from "../data/network.ts";
import { walletWords as t } from "../text/wallet.ts";
import { use } from "./connection.ts";
import { fund, givesByClick } from "./faucet.ts";
import { pocketFor } from "./pocket.ts";

/** Uses the account for trying things: made if there is none yet, and given money where the network does that itself. */
export async function useTrial(): Promise<void> {
  const { address } = await pocketFor("trial");
  const of = network();
  if (givesByClick(of) && (await (await reader()).balance(address)) === 0n) await fund(of, address);
  use({ address, kind: "pocket", name: t.trial, trial: true });
}
