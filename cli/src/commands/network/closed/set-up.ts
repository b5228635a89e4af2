import {
  awaitsAdmission,
  decide,
  directoryFor,
  isSoleValidator,
  type MemberFolder,
  newSecretPair,
  reportFor,
  urlOf,
  usualTerms,
} from "@conun/network-node/internal";
import type { UserUsage } from "@conun/sdk/internal";
import { pinOf } from "@conun/sdk/internal";
import { loadInvitations, readLogin } from "@conun/sdk/internal/node";
import { secretFor } from "@conun/sdk/members";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import { pairs } from "../../../output/output.ts";
import { logIn } from "../../login.ts";
import { prepareLoginAccount } from "../../login-account.ts";
import { browserNote } from "../access/encryption-notes.ts";
import type { StartOptions } from "../start-options.ts";
import { ensurePool } from "./pool.ts";
import { trustText } from "./trust-text.ts";

export interface ClosedSetup {
  /** For the JSON result. `invitation` is the administrator's, if it is new. */
  readonly value: { readonly pool: string; readonly trusted: boolean; readonly invitation: string | undefined };
  readonly lines: readonly string[];
}

/** An older network may have an ordinary user of the usual name. */
function freeName(users: readonly UserUsage[]): string {
  let name = "admin";
  for (let number = 2; users.some((user) => user.name === name); number++) name = `admin-${number}`;
  return name;
}

async function createAdministrator(context: Context, folder: MemberFolder, name: string): Promise<string> {
  const { secret, hash } = newSecretPair();
  const terms = { ...usualTerms({ hasPool: true }), isAdministrator: true, hash };
  await decide(folder, { kind: "user", name, terms }, context.signal);
  const invitation = `${urlOf(folder.settings)}/invite/${secret}`;
  const network = await logIn(context, invitation, { folder: folder.path });
  await prepareLoginAccount(context, network, name);
  return invitation;
}

/** Moves the administrator's login to the validator's new address. The pin shows that it is the same validator. */
async function followAddress(context: Context, { path, settings }: MemberFolder): Promise<void> {
  const before = readLogin()?.network ?? "";
  if (before === urlOf(settings) || settings.pin === undefined || pinOf(before) !== settings.pin) return;
  await loadInvitations({});
  const secret = secretFor(before);
  if (secret !== undefined) await logIn(context, `${urlOf(settings)}/invite/${secret}`, { folder: path });
}

/** Gives a running closed network its pool and its administrator, unless it has them. */
export async function setUpClosed(context: Context, folder: MemberFolder, options: StartOptions): Promise<ClosedSetup> {
  const { name } = folder.genesis;
  const { closed, users } = await reportFor(folder, { signal: context.signal });
  if (!closed) {
    throw cliError("USAGE", `The network "${name}" is open to everybody, and --closed does not change that.`, {
      hint: `While it runs without --closed, invite its users and workers, and run \`${COMMAND} network close\`.`,
    });
  }
  const pool = await ensurePool(context, folder);
  const known = users.find((user) => user.isAdministrator);
  const isNew = known === undefined;
  // Only the first start decides, so that repeating the command does not undo `network trust --undo`.
  if (isNew && options.trusted) await decide(folder, { kind: "trust", isTrusted: true }, context.signal);
  const trusted = (await directoryFor(folder, context.signal))?.trusted === true;
  if (options.trusted && !trusted) {
    context.out.note(`warning: --trusted does not change an existing lab. To switch it: ${COMMAND} network trust`);
  }
  const administrator = known?.name ?? freeName(users);
  const invitation = isNew ? await createAdministrator(context, folder, administrator) : undefined;
  if (!awaitsAdmission(folder)) await followAddress(context, folder);
  return summarize(folder, administrator, { pool, trusted, invitation });
}

/** The summary of a lab that starts without --closed, as after a restore; undefined for another kind of network. */
export async function describeLab({ signal }: Context, folder: MemberFolder): Promise<ClosedSetup | undefined> {
  // The start of one among several validators must not wait for the others' answers.
  if (folder.genesis.closed !== true || !isSoleValidator(folder)) return undefined;
  // A server that cannot answer yet must keep running.
  const answers = await Promise.all([reportFor(folder, { signal }), directoryFor(folder, signal)]).catch(() =>
    signal.throwIfAborted(),
  );
  if (!answers) return undefined;
  const [{ users }, directory] = answers;
  const administrator = users.find((user) => user.isAdministrator);
  if (!directory?.closed || directory.pool === undefined || administrator === undefined) return undefined;
  const value = { pool: directory.pool.name, trusted: directory.trusted === true, invitation: undefined };
  return summarize(folder, administrator.name, value);
}

async function summarize(
  folder: MemberFolder,
  administrator: string,
  value: ClosedSetup["value"],
): Promise<ClosedSetup> {
  const { trusted, invitation } = value;
  const { name } = folder.genesis;
  const { host, port } = folder.settings;
  const newLink = `${COMMAND} network invite ${administrator} --replace`;
  const isLoggedIn = readLogin()?.network === urlOf(folder.settings);
  const forBrowsers = invitation === undefined ? undefined : await browserNote(folder);
  const lines = [
    pairs([
      ["network", `${name}, closed; other machines need TCP port ${port} of ${host}`],
      ["machines", trustText(trusted)],
      ["folder", folder.path],
      ["you", isLoggedIn ? "logged in" : `not logged in; to log in as the administrator: ${newLink}`],
      ["web app", invitation ?? `for a new link: ${newLink}`],
      ["", invitation && "This link is the administrator's invitation: a secret, shown only once."],
    ]),
    ...(forBrowsers === undefined ? [] : [forBrowsers]),
    "",
    "Next:",
    ...(awaitsAdmission(folder) ? [`  ${COMMAND} network admit`] : []),
    `  ${COMMAND} network invite desktops --worker --machines 10`,
    `  ${COMMAND} network invite NAME      # for each user`,
    `  ${COMMAND} status`,
  ];
  return { value, lines };
}
