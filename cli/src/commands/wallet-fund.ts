import { type Address, address, describeError, LOCAL_CHAIN_ID, transfer } from "@conun/sdk";
import { keystoreAddress } from "@conun/sdk/node";
import { connect, externalSigner, networkOf } from "../connect.ts";
import { cliError } from "../errors.ts";
import type { Context } from "../globals.ts";
import { COINS, GIFT } from "../local/gift.ts";
import { runningNetwork } from "../local/name.ts";
import { COMMAND } from "../name.ts";
import { conText } from "../output/output.ts";
import { passwordSources } from "../password.ts";

const WHAT = `${conText(GIFT)} and coins for gas`;

/** `conun wallet fund [ADDRESS]`: money to try things with on the local network; for the wallet if nobody is named. */
export async function walletFund(context: Context, named: string | undefined): Promise<void> {
  const { chainId } = (await networkOf(context)).deployment;
  if (chainId !== LOCAL_CHAIN_ID) {
    throw cliError("USAGE", `Only a local network gives money away, and this is chain ${chainId}.`, {
      hint: "Have CON and coins sent to the address that `conun wallet show` tells.",
    });
  }
  const to = named === undefined ? await walletAddress(context) : address(named);
  const { dryRun } = context;
  if (!dryRun) await fund(context, to);
  const value = { ok: true, address: to, con: GIFT, gas: COINS, ...(dryRun && { dryRun }) };
  context.out.result(value, `${to} ${dryRun ? "would get" : "got"} ${WHAT}`);
}

/** Funds a new wallet if it is for a local network that runs. The wallet is made, whatever comes of that. */
export async function welcome(context: Context, to: Address): Promise<void> {
  const { network, rpc, deployment } = context.config;
  if (network !== "local" || rpc.length > 0 || deployment !== undefined || context.dryRun) return;
  const later = `\`${COMMAND} wallet fund ${to}\` gives it ${WHAT}`;
  if ((await runningNetwork())?.deployment.chainId !== LOCAL_CHAIN_ID) {
    context.out.note(`While \`${COMMAND} dev\` runs, ${later}.`);
    return;
  }
  await fund(context, to).then(
    () => context.out.note(`The local network gave it ${WHAT}.`),
    (error: unknown) => context.out.note(`It got no money: ${describeError(error).message} ${later}.`),
  );
}

async function walletAddress(context: Context): Promise<Address> {
  const external = await externalSigner(context);
  if (external !== undefined) return (await external.getAddress()) as Address;
  return keystoreAddress(context.config.walletFile, passwordSources(context));
}

async function fund(context: Context, to: Address): Promise<void> {
  const { signal } = context;
  // Without a key of our own the first development account signs, which holds the local network's CON.
  const config = { ...context.config, wallet: undefined, signer: undefined };
  await using holder = await connect({ ...context, config }, { signer: "required" });
  await holder.client.tx?.send({ to, data: "0x", value: COINS, kind: "gas" }, { signal });
  await transfer(holder.client, { to, amount: GIFT, signal });
}
