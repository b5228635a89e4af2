import {
  type AccessRecord,
  accountOf,
  decide,
  directoryFor,
  foldersNamed,
  type MemberFolder,
  newInvitation,
  openFolder,
  reportFor,
  revocationOf,
  USER_NAME,
  urlOf,
} from "@conun/network-node/internal";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import { logIn } from "../../login.ts";
import { ensurePool } from "../closed/pool.ts";
import type { MemberOption } from "../member-option.ts";
import { connectAny } from "../votes/voter.ts";
import { addressWarnings, browserNote } from "./encryption-notes.ts";
import { type TermsOptions, termsOf } from "./terms.ts";

/** Any validator decides for the whole network, so of several folders the first will do. */
export async function administer(context: Context, options: MemberOption, typed?: string) {
  const name = typed?.normalize();
  if (name !== undefined && !USER_NAME.test(name)) {
    throw cliError("USAGE", "A user's name has 1 to 64 characters, no control characters, and no space at either end.");
  }
  const folder = await openFolder((await foldersNamed(options.member))[0]);
  await using voter = await connectAny(context, options);
  if (!voter.seats.some(({ account }) => account === accountOf(folder.keys))) {
    throw cliError("USAGE", `"${folder.settings.name}" is not in the validator set, so it cannot manage access.`);
  }
  const { closed, users } = await reportFor(folder, { signal: context.signal });
  return { folder, seats: voter.seats, closed, name: name ?? "", user: users.find((user) => user.name === name) };
}

/** @returns The validators that have not confirmed it. */
export async function recordDecision(
  { out, signal }: Context,
  folder: MemberFolder,
  entry: AccessRecord,
): Promise<string[]> {
  const unconfirmed = await decide(folder, entry, signal);
  if (unconfirmed.length > 0) {
    out.note(`warning: not confirmed by ${unconfirmed.join(", ")}. A stopped validator applies this when it starts.`);
  }
  return unconfirmed;
}

export async function record(context: Context, folder: MemberFolder, entry: AccessRecord, value: object, text: string) {
  const { out, dryRun } = context;
  if (dryRun) return out.result({ ok: true, dryRun }, "nothing was sent (--dry-run)");
  out.result({ ok: true, ...value, unconfirmed: await recordDecision(context, folder, entry) }, text);
}

const unknownUser = (name: string): Error =>
  cliError("USAGE", `There is no user "${name}".`, { hint: `\`${COMMAND} network usage\` lists them.` });

/** `conun network close` */
export async function closeCommand(context: Context, options: MemberOption): Promise<void> {
  const { folder, seats } = await administer(context, options);
  const text = `The network is closed. Users and workers now need an invitation: ${COMMAND} network invite NAME`;
  await record(context, folder, { kind: "network", closed: true }, { closed: true }, text);
  for (const warning of addressWarnings(folder, seats)) context.out.note(warning);
}

/** `conun network open` */
export async function openCommand(context: Context, options: MemberOption): Promise<void> {
  const { folder } = await administer(context, options);
  const text =
    "The network is open: everybody who reaches a validator can read and store data, and quotas do not apply.";
  await record(context, folder, { kind: "network", closed: false }, { closed: false }, text);
}

function usageHint({
  isForMachines,
  isForWorker,
  hasPool,
}: Record<"isForMachines" | "isForWorker" | "hasPool", boolean>): string {
  if (isForMachines) return "On each machine, run `conun-worker join --containers --service` and paste it.";
  if (!isForWorker) return `Its user runs \`${COMMAND} login\` and pastes it, or opens it as a link.`;
  const outside = hasPool ? " Without --machines, that worker is not in the network's pool." : "";
  return `On the worker's machine, run \`conun-worker join\` and enter it.${outside}`;
}

/** `conun network invite NAME`: prints only the invitation on standard output. */
export async function inviteCommand(context: Context, typed: string, options: TermsOptions): Promise<void> {
  const { folder, seats, closed, name, user } = await administer(context, options, typed);
  if (user?.state === "active" && !options.replace) {
    const hint = `Add --replace to revoke it and issue another, or change its terms with \`${COMMAND} network quota\`.`;
    throw cliError("USAGE", `"${name}" already has an invitation.`, { hint });
  }
  const named = termsOf(options, user);
  const isForMachines = (options.machines ?? user?.machines) !== undefined;
  if (isForMachines && !closed) {
    throw cliError("USAGE", "--machines needs a closed network.", { hint: `Run \`${COMMAND} network close\` first.` });
  }
  if (isForMachines && !context.dryRun) await ensurePool(context, folder);
  const hasPool = (await directoryFor(folder, context.signal))?.pool !== undefined;
  const { secret, record: entry } = newInvitation({ name, known: user, named, hasPool });
  const invitation = `${urlOf(folder.settings)}/invite/${secret}`;
  await record(context, folder, entry, { name, invitation }, invitation);
  if (context.dryRun) return;
  if (user?.isAdministrator) await logIn(context, invitation, { folder: folder.path });
  const use = usageHint({ isForMachines, isForWorker: (entry.terms.stake ?? user?.stake ?? null) !== null, hasPool });
  context.out.note(`The invitation is a secret, and is shown only once. ${use}`);
  const forBrowsers = options.worker || isForMachines ? undefined : await browserNote(folder);
  if (forBrowsers !== undefined) context.out.note(forBrowsers);
  for (const warning of addressWarnings(folder, seats)) context.out.note(warning);
  if (!closed) context.out.note(`The network is still open, so quotas do not apply yet: ${COMMAND} network close`);
}

/** `conun network revoke NAME` */
export async function revokeCommand(context: Context, typed: string, options: MemberOption): Promise<void> {
  const { folder, closed, name, user } = await administer(context, options, typed);
  if (user === undefined) throw unknownUser(name);
  const text = `The invitation of "${name}" is revoked.${closed ? " Any jobs of this user are stopped, and any of its machines removed." : " The network is open, so it needs none."}`;
  await record(context, folder, revocationOf(name), { name }, text);
}

/** `conun network quota NAME` */
export async function quotaCommand(context: Context, typed: string, options: TermsOptions): Promise<void> {
  const { folder, name, user } = await administer(context, options, typed);
  if (user === undefined) throw unknownUser(name);
  const terms = termsOf(options, user);
  if (Object.keys(terms).length === 0) {
    throw cliError(
      "USAGE",
      "Give --compute, --storage-quota, --output-quota, --per, --expires, --worker, --machines or --stake.",
    );
  }
  await record(context, folder, { kind: "user", name, terms }, { name }, `The terms of "${name}" are changed.`);
}
