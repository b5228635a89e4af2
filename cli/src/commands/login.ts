import { existsSync } from "node:fs";
import { askHidden, hasTerminal, noticesTo } from "@conun/cli-kit/internal";
import { useInvitation } from "@conun/sdk/internal";
import { firstLine, loginKeys, readLogin, saveInvitation, saveLogin } from "@conun/sdk/internal/node";
import { getUsage, isInvitation } from "@conun/sdk/members";
import { openNetwork } from "@conun/sdk/node";
import { cliError } from "../errors.ts";
import type { Context } from "../globals.ts";
import { COMMAND } from "../name.ts";
import { lineOf } from "./economy/act.ts";
import { prepareLoginAccount } from "./login-account.ts";

/** Makes a key unless there is one. */
async function ensureKey({ config, out }: Context): Promise<void> {
  const { signer, walletFile, password_file: passwordFile } = config;
  if (signer !== undefined) return;
  const { createLoginKey, generatedPassword } = await loginKeys();
  if (!existsSync(walletFile)) return createLoginKey(walletFile);
  if (passwordFile !== undefined || (await generatedPassword(walletFile)) !== undefined) return;
  out.note(
    `Your key ${walletFile} is kept. Commands ask for its password, unless CONUN_PASSWORD_FILE names a file with it.`,
  );
}

/** Saves an invitation, and makes its network the default. `folder` is the validator's, on the administrator's machine. */
export async function logIn(
  context: Context,
  invitation: string,
  { folder, validators = [] }: { readonly folder?: string; readonly validators?: readonly string[] },
): Promise<string> {
  const { config, out } = context;
  const network = useInvitation(invitation);
  const before = readLogin();
  const isSameNetwork = [network, ...validators].includes(before?.network ?? "");
  await ensureKey(context);
  await saveInvitation(network, validators, {});
  await saveLogin({ network, folder: folder ?? (isSameNetwork ? before?.folder : undefined) });
  if (config.networkSource !== undefined) {
    out.note(`warning: ${config.networkSource} names a network too, and overrides this login. Remove that setting.`);
  }
  return network;
}

/** `conun login` */
export async function loginCommand(context: Context): Promise<void> {
  const { dryRun, out, signal } = context;
  const typed = await (hasTerminal() ? askHidden("Invitation:", { signal }) : firstLine(process.stdin, signal));
  const invitation = typed.trim();
  if (!isInvitation(invitation)) {
    throw cliError("USAGE", invitation === "" ? "No invitation was given." : "This is not an invitation.", {
      hint: `Paste the whole line that \`${COMMAND} network invite\` has printed: https://.../invite/...`,
    });
  }
  // Nothing is saved before the invitation is known to be a person's.
  const { name, members = [] } = await openNetwork(invitation, { ...noticesTo(out), savesInvitation: false, signal });
  const validators = [name, ...members.map(({ url }) => url)];
  const { users, caller } = await getUsage(validators, { signal });
  const user = users.find((one) => one.name === caller) ?? users[0];
  if (user?.machines !== undefined) {
    throw cliError("USAGE", "This invitation is for machines, and cannot post jobs.", {
      hint: `Give it to \`conun-worker join\`. For yourself, ask the administrator to run: ${COMMAND} network invite NAME`,
    });
  }
  if (dryRun) return out.result({ ok: true, dryRun }, "the invitation is valid; nothing was saved (--dry-run)");
  const network = await logIn(context, invitation, { validators });
  if (user !== undefined) await prepareLoginAccount(context, network, user.name);
  out.result(
    { ok: true, network, user: user?.name },
    `Logged in to ${new URL(network).host} as ${lineOf(user?.name ?? "")}. Commands, Python and the SDK now use this network.`,
  );
}
