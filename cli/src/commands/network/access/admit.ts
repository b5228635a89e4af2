import {
  type AccessRecord,
  admitAll,
  awaitsAdmission,
  backupTimeOf,
  directoryFor,
  type MemberFolder,
  reportFor,
  revocationOf,
} from "@conun/network-node/internal";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import { pairs } from "../../../output/output.ts";
import { trustText } from "../closed/trust-text.ts";
import { requireConsent } from "../consent.ts";
import type { MemberOption } from "../member-option.ts";
import { administer, recordDecision } from "./decisions.ts";

/** Somebody whom a network lets in. */
interface Entrant {
  readonly kind: "user" | "invitation" | "machine";
  readonly name: string;
  /** The record that ends its access. */
  readonly exclusion: AccessRecord;
  /** For a machine, the invitation with which it has joined. */
  readonly invitation?: string;
}

const REVIEW_HINT = `Name those that were revoked or removed since with --except. Replace an invitation again with \`${COMMAND} network invite NAME --replace\`. Then add --yes to confirm.`;

async function readEntrants(folder: MemberFolder, signal: AbortSignal): Promise<{ all: Entrant[]; trusted: boolean }> {
  const [{ users }, directory] = await Promise.all([reportFor(folder, { signal }), directoryFor(folder, signal)]);
  const invited = users
    .filter(({ state }) => state === "active")
    .map(({ name, machines }): Entrant => {
      return { kind: machines === undefined ? "user" : "invitation", name, exclusion: revocationOf(name) };
    });
  const machines = (directory?.machines ?? []).map(({ name, owner, user }): Entrant => {
    return { kind: "machine", name, invitation: user, exclusion: { kind: "machine-removed", owner } };
  });
  return { all: [...invited, ...machines], trusted: directory?.trusted === true };
}

function describeAccess(admitted: readonly Entrant[], closed: boolean, trusted: boolean): string {
  const namesOf = (wanted: Entrant["kind"]): string | undefined =>
    admitted.flatMap(({ kind, name }) => (kind === wanted ? [name] : [])).join(", ") || undefined;
  return pairs([
    ["users", closed ? (namesOf("user") ?? "none") : "everybody, because the network is open"],
    ["machines", namesOf("machine")],
    ["invitations for machines", namesOf("invitation")],
    ["trust in machines", namesOf("invitation") && trustText(trusted)],
    ["other validators", "none"],
  ]);
}

/** `conun network admit`: has the administrator confirm whom a restored network lets in. */
export async function admitCommand(
  context: Context,
  options: MemberOption & { readonly except?: readonly string[] },
): Promise<void> {
  const { out, signal, dryRun } = context;
  const { folder, closed } = await administer(context, options);
  if (!awaitsAdmission(folder)) {
    throw cliError("USAGE", "Nobody is waiting: this command is needed only once, after a restore.", {
      hint: `\`${COMMAND} network invite\` and \`${COMMAND} network revoke\` change who is let in.`,
    });
  }
  const { all, trusted } = await readEntrants(folder, signal);
  const except = options.except?.map((name) => name.normalize()) ?? [];
  const unknown = except.find((name) => all.every((entrant) => entrant.name !== name));
  if (unknown !== undefined) {
    const hint = `\`${COMMAND} network admit --dry-run\` lists them.`;
    throw cliError("USAGE", `No user, machine or invitation named ${JSON.stringify(unknown)} is waiting.`, { hint });
  }
  const excluded = all.filter(({ name }) => except.includes(name));
  const admitted = all.filter(({ name, invitation = name }) => !except.includes(name) && !except.includes(invitation));
  const value = { ok: true, closed, admitted: admitted.map(({ kind, name }) => ({ kind, name })), excluded: except };
  const access = describeAccess(admitted, closed, trusted);
  if (dryRun) return out.result({ ...value, dryRun }, access);

  out.note(access);
  const backup = `the backup of ${backupTimeOf(folder) ?? "an unknown date"}`;
  await requireConsent(
    context,
    `This lets in all of the above, though ${backup} lacks later revocations.`,
    REVIEW_HINT,
  );
  for (const { exclusion } of excluded) {
    if ((await recordDecision(context, folder, exclusion)).length === 0) continue;
    const hint = "Repeat this command. Nobody was let in.";
    throw cliError("USAGE", `"${folder.settings.name}" has not confirmed an exclusion yet.`, { hint });
  }
  await admitAll(folder);
  out.result(value, "They are let in. Invite again those who were invited after the backup.");
}
