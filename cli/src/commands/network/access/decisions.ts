import {
  type AccessRecord,
  accountOf,
  decide,
  foldersNamed,
  type MemberFolder,
  newSecretPair,
  openFolder,
  reportFor,
  type Terms,
  USER_NAME,
  urlOf,
} from "@conun/network-node";
import { con } from "@conun/sdk";
import type { UserUsage } from "@conun/sdk/protocol";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import type { MemberOption } from "../member-option.ts";
import { connectAny } from "../votes/voter.ts";
import { DEFAULT_TERMS } from "./defaults.ts";
import { addressWarnings, browserNote } from "./encryption-notes.ts";

/** Commander would turn a parser's null into an empty string, so "no limit" stays a word. */
export type Limit<T> = T | "none";

interface TermsOptions extends MemberOption {
  readonly compute?: Limit<bigint>;
  readonly storageQuota?: Limit<number>;
  readonly outputQuota?: Limit<number>;
  readonly per?: Terms["per"];
  readonly expires?: Limit<number>;
  readonly worker?: boolean;
  readonly stake?: bigint;
  readonly replace?: boolean;
}

const USUAL = {
  compute: String(con(DEFAULT_TERMS.computeCon)),
  storage: DEFAULT_TERMS.storageGb * 1e9,
  outputs: DEFAULT_TERMS.outputsGb * 1e9,
  per: DEFAULT_TERMS.per,
  expires: DEFAULT_TERMS.expires,
  stake: null,
} as const;
const USUAL_STAKE = String(con(DEFAULT_TERMS.stakeCon));

/** The terms that the options name. */
function termsOf(options: TermsOptions, user: UserUsage | undefined): Partial<Terms> {
  const { compute, storageQuota: storage, outputQuota: outputs, per, expires, worker, stake } = options;
  return {
    ...(compute !== undefined && { compute: compute === "none" ? null : String(compute) }),
    ...(storage !== undefined && { storage: storage === "none" ? null : storage }),
    ...(outputs !== undefined && { outputs: outputs === "none" ? null : outputs }),
    ...(expires !== undefined && { expires: expires === "none" ? null : expires }),
    ...(per !== undefined && { per }),
    ...(worker && { stake: user?.stake ?? USUAL_STAKE }),
    ...(stake !== undefined && { stake: String(stake) }),
  };
}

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
    out.note(
      `warning: not confirmed by ${unconfirmed.join(", ")}. A stopped validator applies this when it starts; one with an older release ignores it.`,
    );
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

/** `conun network invite NAME`: prints only the invitation on standard output. */
export async function inviteCommand(context: Context, typed: string, options: TermsOptions): Promise<void> {
  const { folder, seats, closed, name, user } = await administer(context, options, typed);
  if (user?.state === "active" && !options.replace) {
    const hint = `Add --replace to revoke it and issue another, or change its terms with \`${COMMAND} network quota\`.`;
    throw cliError("USAGE", `"${name}" already has an invitation.`, { hint });
  }
  const { secret, hash } = newSecretPair();
  const hasExpired = Date.parse(user?.expires ?? "") <= Date.now();
  const terms = { ...(user === undefined ? USUAL : hasExpired && { expires: null }), ...termsOf(options, user), hash };
  const invitation = `${urlOf(folder.settings)}/invite/${secret}`;
  await record(context, folder, { kind: "user", name, terms }, { name, invitation }, invitation);
  if (context.dryRun) return;
  const use =
    (terms.stake ?? user?.stake ?? null) === null
      ? "Use it as --network, as a link, or as a wallet's RPC URL."
      : "On the worker's machine, run `conun-worker join` and enter it.";
  context.out.note(`The invitation is a secret, and is shown only once. ${use}`);
  const forBrowsers = options.worker ? undefined : await browserNote(folder);
  if (forBrowsers !== undefined) context.out.note(forBrowsers);
  for (const warning of addressWarnings(folder, seats)) context.out.note(warning);
  if (!closed) context.out.note(`The network is still open, so quotas do not apply yet: ${COMMAND} network close`);
}

/** `conun network revoke NAME` */
export async function revokeCommand(context: Context, typed: string, options: MemberOption): Promise<void> {
  const { folder, closed, name, user } = await administer(context, options, typed);
  if (user === undefined) throw unknownUser(name);
  const text = `The invitation of "${name}" is revoked.${closed ? "" : " The network is open, so it needs none."}`;
  await record(context, folder, { kind: "user", name, terms: { hash: null } }, { name }, text);
}

/** `conun network quota NAME` */
export async function quotaCommand(context: Context, typed: string, options: TermsOptions): Promise<void> {
  const { folder, name, user } = await administer(context, options, typed);
  if (user === undefined) throw unknownUser(name);
  const terms = termsOf(options, user);
  if (Object.keys(terms).length === 0) {
    throw cliError("USAGE", "Give --compute, --storage-quota, --output-quota, --per, --expires, --worker or --stake.");
  }
  await record(context, folder, { kind: "user", name, terms }, { name }, `The terms of "${name}" are changed.`);
}
