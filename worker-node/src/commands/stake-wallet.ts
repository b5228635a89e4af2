// The wallet that `join` makes for a worker's stake, so that the user's wallet needs no password and is never spent from.
import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { withClient } from "@conun/cli-kit/internal";
import { type Address, ConunError, failure, formatCon, getAllotmentOf } from "@conun/sdk";
import { writePrivate } from "@conun/sdk/internal/node";
import { MACHINE_GAS_CON } from "@conun/sdk/internal/pools";
import { drawAllowance, getUsage } from "@conun/sdk/members";
import { createKeystore, filePassword, keystoreAddress } from "@conun/sdk/node";
import { VoidSigner } from "ethers";
import type { LoadedConfig } from "../config/load.ts";
import { type CommandContext, networkOf, reading } from "./context.ts";
import { operatorAddress } from "./operator.ts";
import { stakeSetup } from "./stake.ts";
import { scopesOf } from "./stake-allocation.ts";
import { stakeMove } from "./stake-move.ts";

/** A random password cannot be guessed, so opening its key need not be slow. */
export const QUICK_KEYSTORE = { scryptN: 2 ** 10 } as const;

export const stakeWalletOf = ({ keyFile }: LoadedConfig): { wallet: string; walletPasswordFile: string } => ({
  wallet: join(dirname(keyFile), "stake-wallet.json"),
  walletPasswordFile: join(dirname(keyFile), "stake-wallet-password"),
});

/** A password that nobody has to know: it is kept beside the key, where a service finds it. */
export async function ensurePassword(file: string): Promise<string> {
  if (!existsSync(file)) await writePrivate(file, `${randomBytes(24).toString("base64url")}\n`, false);
  return file;
}

export async function ensureStakeWallet(loaded: LoadedConfig): Promise<Address> {
  const { wallet, walletPasswordFile } = stakeWalletOf(loaded);
  const password = [filePassword(await ensurePassword(walletPasswordFile))];
  return existsSync(wallet) ? keystoreAddress(wallet, password) : createKeystore(wallet, password, QUICK_KEYSTORE);
}

/** For a step of another command, which has its own result. */
const asStep = (context: CommandContext): CommandContext => ({
  ...context,
  yes: true,
  out: { ...context.out, result: () => undefined },
});

/** A machine's stake is the network's business, and not its owner's. */
const silent = (context: CommandContext): CommandContext => ({
  ...context,
  out: { ...context.out, note: () => undefined },
});

/** Draws stake from the invitation in use, and allocates it to the operator. @param gas CON for the operator. */
export async function stakeFromInvitation(context: CommandContext, amount: bigint, gas?: string): Promise<void> {
  const { loaded, out, signal } = context;
  const owner = await ensureStakeWallet(loaded);
  const { rpc, deployment } = await networkOf(loaded, context);
  await withClient({ rpc, deployment, signer: new VoidSigner(owner), signal }, (client) =>
    drawAllowance(client, { purpose: "stake", amount, signal }),
  ).catch((error: unknown) => {
    // An interrupted run may have staked it already. If not, the next step says what is missing.
    if (!(error instanceof ConunError) || error.code !== "QUOTA_EXCEEDED") throw error;
    out.note(`${error.message} Each worker needs an invitation of its own, unless it was made with --machines.`);
  });
  const files = stakeWalletOf(loaded);
  await stakeSetup(asStep(context), formatCon(amount), {
    ...files,
    isAllowance: true,
    ...(gas !== undefined && { gas }),
  });
  out.note(`${owner} has staked ${formatCon(amount)} CON.`);
  out.note(`For \`stake\` commands, add: --wallet ${files.wallet} --wallet-password-file ${files.walletPasswordFile}`);
}

export async function termsOf(
  context: CommandContext,
): Promise<{ user: string; stake: bigint; isForMachines: boolean }> {
  const { loaded, signal } = context;
  const { members = [] } = await networkOf(loaded, context);
  const { users, caller } = await getUsage([loaded.config.network, ...members.map(({ url }) => url)], { signal });
  const own = users.find(({ name }) => name === caller) ?? users[0];
  if (own?.stake == null) {
    const hint =
      "Use the invitation for machines, or have the administrator allow a worker: conun network quota NAME --worker";
    throw failure("QUOTA_EXCEEDED", "This invitation does not allow workers.", { hint });
  }
  return { user: own.name, stake: BigInt(own.stake), isForMachines: own.machines !== undefined };
}

/** Gas comes last, so a run that was interrupted may have left stake without it. */
export async function isFunded(context: CommandContext): Promise<boolean> {
  const { signal } = context;
  const operator = await operatorAddress(context.loaded);
  return reading(context, async (client) => {
    const allotments = await Promise.all(
      scopesOf(client.deployment).map(({ address }) => getAllotmentOf(client, { operator, market: address, signal })),
    );
    return allotments.every((id) => id !== 0) && (await client.provider.getBalance(operator)) > 0n;
  });
}

/** Gives a lab's machine its stake and gas, unless it has them. */
export async function drawMachineStake(context: CommandContext): Promise<void> {
  if (await isFunded(context)) return;
  await stakeFromInvitation(silent(context), (await termsOf(context)).stake, String(MACHINE_GAS_CON));
}

/** Follows an upgrade of the market without the machine's owner. */
export const moveMachineStake = (context: CommandContext): Promise<void> =>
  stakeMove(asStep(silent(context)), stakeWalletOf(context.loaded));
