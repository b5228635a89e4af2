import { describeError } from "@conun/sdk";
import { loginKeys } from "@conun/sdk/internal/node";
import { getNetworkPool, setUpAccount } from "@conun/sdk/internal/pools";
import { Conun, unlockKeystore } from "@conun/sdk/node";
import type { Context } from "../globals.ts";
import { passwordSources } from "../password.ts";

const TIMEOUT_MS = 20_000;

/** Prepares the login's own key for its first job in a lab. That job does whatever is left, so a failure is no error. */
export async function prepareLoginAccount(context: Context, network: string, user: string): Promise<void> {
  const { config, out } = context;
  const { generatedPassword } = await loginKeys();
  // Any other key may ask for a password or a confirmation.
  if (config.signer !== undefined || (await generatedPassword(config.walletFile)) === undefined) return;
  const signal = AbortSignal.any([context.signal, AbortSignal.timeout(TIMEOUT_MS)]);
  try {
    const signer = await unlockKeystore(config.walletFile, passwordSources(context));
    await using conun = await Conun.connect({ network, signer, signal });
    if ((await getNetworkPool(conun.client, signal)) !== undefined) await setUpAccount(conun.client, user, signal);
  } catch (error) {
    context.signal.throwIfAborted();
    if (context.verbose) out.note(`The account is prepared with its first job: ${describeError(error).message}`);
  }
}
