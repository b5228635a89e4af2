import { join } from "node:path";
import {
  confirm,
  hasTerminal,
  noteFirstTopUp,
  noticesTo,
  storedPasswords,
  terminalPassword,
  withClient,
} from "@conun/cli-kit/internal";
import { address, type Client, type Hex } from "@conun/sdk";
import { assertKeyAllowed, connectExternalSigner, conunPaths, paymentTurn, unlockKeystore } from "@conun/sdk/node";
import type { Signer } from "ethers";
import { defaultPaths } from "../config/paths.ts";
import { workerError } from "../errors.ts";
import { type CommandContext, networkOf } from "./context.ts";
import { forPeople } from "./stake-checks.ts";
import { readStake, stakeText } from "./stake-shown.ts";

export interface OwnerOptions {
  readonly wallet?: string;
  readonly walletPasswordFile?: string;
  /** As it was typed on the machine's page; no flag gives it. */
  readonly walletPassword?: string;
  /** External signer that has the owner's key, in place of a file, and which of its accounts. */
  readonly walletSigner?: string;
  readonly walletAccount?: string;
}

export interface Owner {
  readonly client: Client;
  readonly owner: Hex;
  readonly signal: AbortSignal;
  /** Asks before anything is sent, unless --yes is given. Throws CONFIRMATION_MISSING. */
  readonly agree: (question: string) => Promise<void>;
}

/**
 * Does something with the owner's key, then shows the owner's stake.
 *
 * @param work Returns what is shown besides.
 */
export async function asOwner(
  context: CommandContext,
  options: OwnerOptions,
  work: (owner: Owner) => Promise<unknown>,
): Promise<void> {
  const { loaded, out, signal } = context;
  const { rpc, deployment } = await networkOf(loaded, context);
  try {
    const signer = await ownerSigner(options, signal);
    const owner = (await signer.getAddress()) as Hex;
    assertKeyAllowed(owner, deployment.chainId);
    const onTopUp = noteFirstTopUp(out);
    await withClient({ rpc, deployment, signer, pool: noticesTo(context.out), onTopUp, signal }, async (client) => {
      // Each reads stake and caps, and then changes them.
      const endTurn = await paymentTurn(client, join(conunPaths().data, "staking"))(signal);
      const more = await work({ client, owner, signal, agree: (question) => agree(context, question) }).finally(
        endTurn,
      );
      const shown = await readStake(client, owner, signal);
      out.result({ ...shown, ...(more ?? {}) }, stakeText(shown));
    });
  } catch (error) {
    throw forPeople(error);
  }
}

async function ownerSigner(options: OwnerOptions, signal: AbortSignal): Promise<Signer> {
  const { wallet = defaultPaths().wallet, walletPasswordFile, walletSigner, walletAccount } = options;
  if (walletSigner !== undefined) {
    const account = walletAccount === undefined ? undefined : address(walletAccount, "--wallet-account");
    return connectExternalSigner(walletSigner, { account, signal });
  }
  const question = "Password of the owner's wallet";
  const typed = async () => options.walletPassword;
  return unlockKeystore(wallet, [typed, ...storedPasswords(walletPasswordFile), ...terminalPassword(question)]);
}

async function agree({ signal, yes }: CommandContext, question: string): Promise<void> {
  if (yes) return;
  if (!hasTerminal()) throw workerError("CONFIRMATION_MISSING", question);
  if (!(await confirm(question, false, { signal })))
    throw workerError("CONFIRMATION_MISSING", "It was not confirmed; nothing was sent.");
}
