import { type Address, address, describeError, LOCAL_CHAIN_ID, transfer } from "@conun/sdk";
import { secretFor } from "@conun/sdk/members";
import { keystoreAddress } from "@conun/sdk/node";
import { connect, externalSigner, networkOf } from "../connect.ts";
import { cliError } from "../errors.ts";
import type { Context } from "../globals.ts";
import { COINS, GIFT } from "../local/gift.ts";
import { runningNetwork } from "../local/name.ts";
import { COMMAND } from "../name.ts";
import { conText } from "../output/output.ts";
import { passwordSources } from "../password.ts";

const giftText = (amount: bigint): string => `${conText(amount)} and native tokens for gas`;
const WHAT = giftText(GIFT);

/**
 * `conun wallet fund [ADDRESS]`: money from the local network, or from a member of a network of one's own; for the wallet
 * if nobody is named.
 */
export async function walletFund(
  context: Context,
  named: string | undefined,
  { amount = GIFT }: { readonly amount?: bigint },
): Promise<void> {
  const network = await networkOf(context);
  const { chainId, exchange } = network.deployment;
  if (chainId !== LOCAL_CHAIN_ID && exchange === undefined) {
    throw cliError("USAGE", `Only a local network gives away test tokens, and this is chain ${chainId}.`, {
      hint: "Send CON and native tokens to the address that `conun wallet show` prints.",
    });
  }
  const to = named === undefined ? await walletAddress(context) : address(named);
  if (exchange !== undefined) return (await import("./network/fund.ts")).fundByMember(context, network, { to, amount });
  const { dryRun } = context;
  if (!dryRun) await fund(context, to, amount);
  const value = { ok: true, address: to, con: amount, gas: COINS, ...(dryRun && { dryRun }) };
  context.out.result(value, `${to} ${dryRun ? "would get" : "got"} ${giftText(amount)}`);
}

/** Funds a new wallet if it is for a local network that runs, or says how. The wallet is made, whatever comes of that. */
export async function welcome(context: Context, to: Address): Promise<void> {
  const { network, rpc, deployment } = context.config;
  if (context.dryRun) return;
  if (network !== "local" || rpc.length > 0 || deployment !== undefined) {
    const found = await networkOf(context).catch(() => undefined);
    if (found?.deployment.exchange === undefined) return;
    if (found.rpc.some((url) => secretFor(url) !== undefined)) {
      const usage = `\`${COMMAND} network usage\``;
      return context.out.note(`The wallet gets CON for jobs from your invitation's compute quota: see ${usage}.`);
    }
    const how = `run \`${COMMAND} wallet fund ${to}\` on a validator's machine to fund it`;
    return context.out.note(`The wallet needs only CON, which also pays for gas: ${how}.`);
  }
  const later = `\`${COMMAND} wallet fund ${to}\` gives it ${WHAT}`;
  if ((await runningNetwork())?.deployment.chainId !== LOCAL_CHAIN_ID) {
    context.out.note(`While \`${COMMAND} dev\` runs, ${later}.`);
    return;
  }
  await fund(context, to, GIFT).then(
    () => context.out.note(`The local network gave it ${WHAT}.`),
    (error: unknown) => context.out.note(`The wallet was not funded: ${describeError(error).message} ${later}.`),
  );
}

async function walletAddress(context: Context): Promise<Address> {
  const external = await externalSigner(context);
  if (external !== undefined) return (await external.getAddress()) as Address;
  return keystoreAddress(context.config.walletFile, passwordSources(context));
}

async function fund(context: Context, to: Address, amount: bigint): Promise<void> {
  const { signal } = context;
  // Without a key of our own the first development account signs, which holds the local network's CON.
  const config = { ...context.config, wallet: undefined, signer: undefined };
  await using holder = await connect({ ...context, config }, { signer: "required" });
  await holder.client.tx?.send({ to, data: "0x", value: COINS, kind: "gas" }, { signal });
  await transfer(holder.client, { to, amount, signal });
}
