import { decide, type MemberFolder, newSecretPair, reportFor, urlOf } from "@conun/network-node";
import { readLogin } from "@conun/sdk/internal/node";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import { pairs } from "../../../output/output.ts";
import { logIn } from "../../login.ts";
import { ADMINISTRATOR } from "../access/defaults.ts";
import { browserNote } from "../access/encryption-notes.ts";
import { usualTerms } from "../access/terms.ts";
import { ensurePool } from "./pool.ts";

export interface ClosedSetup {
  /** For the JSON result. `invitation` is the administrator's, if it is new. */
  readonly value: { readonly pool: string; readonly invitation: string | undefined };
  readonly lines: readonly string[];
}

const NEW_LINK = `${COMMAND} network invite ${ADMINISTRATOR} --replace`;

async function createAdministrator(context: Context, folder: MemberFolder): Promise<string> {
  const { secret, hash } = newSecretPair();
  const terms = { ...usualTerms({ hasPool: true }), isAdministrator: true, hash };
  await decide(folder, { kind: "user", name: ADMINISTRATOR, terms }, context.signal);
  const invitation = `${urlOf(folder.settings)}/invite/${secret}`;
  await logIn(context, invitation, { folder: folder.path });
  return invitation;
}

/** Gives a running closed network its pool and its administrator, unless it has them. */
export async function setUpClosed(context: Context, folder: MemberFolder): Promise<ClosedSetup> {
  const { name } = folder.genesis;
  const { closed, users } = await reportFor(folder, { signal: context.signal });
  if (!closed) {
    throw cliError("USAGE", `The network "${name}" is open to everybody, and --closed does not change that.`, {
      hint: `While it runs without --closed, invite its users and workers, and run \`${COMMAND} network close\`.`,
    });
  }
  const pool = await ensurePool(context, folder);
  const isNew = !users.some((user) => user.name === ADMINISTRATOR);
  const invitation = isNew ? await createAdministrator(context, folder) : undefined;
  const { host, port } = folder.settings;
  const isLoggedIn = readLogin()?.network === urlOf(folder.settings);
  const forBrowsers = isNew ? await browserNote(folder) : undefined;
  const lines = [
    pairs([
      ["network", `${name}, closed; other machines need TCP port ${port} of ${host}`],
      ["folder", folder.path],
      ["you", isLoggedIn ? "logged in" : `not logged in; to log in as the administrator: ${NEW_LINK}`],
      ["web app", invitation ?? `for a new link: ${NEW_LINK}`],
      ["", invitation && "This link is the administrator's invitation: a secret, shown only once."],
    ]),
    ...(forBrowsers === undefined ? [] : [forBrowsers]),
    "",
    "Next:",
    `  ${COMMAND} network invite desktops --worker --machines 10`,
    `  ${COMMAND} network invite NAME      # for each user`,
    `  ${COMMAND} status`,
  ];
  return { value: { pool, invitation }, lines };
}
