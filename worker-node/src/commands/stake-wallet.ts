// The wallet that `join` makes for a worker's stake, so that the user's wallet needs no password and is never spent from.
import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { withClient } from "@conun/cli-kit/internal";
import { type Address, ConunError, formatCon } from "@conun/sdk";
import { writePrivate } from "@conun/sdk/internal/node";
import { drawAllowance } from "@conun/sdk/members";
import { createKeystore, filePassword, keystoreAddress } from "@conun/sdk/node";
import { VoidSigner } from "ethers";
import type { LoadedConfig } from "../config/load.ts";
import { type CommandContext, networkOf } from "./context.ts";
import { stakeSetup } from "./stake.ts";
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
export const silent = (context: CommandContext): CommandContext => ({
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

/** Follows an upgrade of the market without the machine's owner. */
export const moveMachineStake = (context: CommandContext): Promise<void> =>
  stakeMove(asStep(silent(context)), stakeWalletOf(context.loaded));
