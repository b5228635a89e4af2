import { effectsOf, hasPassed, type Motion, sendToMembers, type Tally, upgradeIn } from "@conun/network-node/internal";
import { chainError, NOBODY, sameAddress } from "@conun/sdk";
import { quorumOf } from "@conun/sdk/members";
import { cliError } from "../../../errors.ts";
import { COMMAND } from "../../../name.ts";
import { count } from "../../../output/output.ts";
import { confirmSpending } from "../../job/plan/confirm.ts";
import { seeOff, welcome } from "./passed.ts";
import type { Voter } from "./voter.ts";
import { inWords } from "./words.ts";

export interface Casting {
  /** What speaks against it, beside what the motion itself shows. */
  readonly warnings?: readonly string[];
  /** Asks also where nothing speaks against it. */
  readonly asks?: boolean;
}

/** An id as it is typed. Nobody finds another motion with the same first 64 bits. */
export const shortId = ({ id }: Pick<Tally, "id">): string => id.slice(2, 18);

export const agreeLine = (tally: Tally): string => `${COMMAND} network agree ${shortId(tally)}`;

/** An address with capitals has a checksum, which a slip would break. */
export const slipWarnings = (typed: string): string[] =>
  /[a-f]/.test(typed) && /[A-F]/.test(typed) ? [] : [`${typed} has no checksum, so a typo in it would go unnoticed.`];

async function sizeWarnings({ seats, view }: Voter, { leaving, joining }: Motion): Promise<string[]> {
  const goes = seats.some(({ account }) => account === leaving);
  if (goes === (joining !== NOBODY)) return [];
  const areLeaving = await Promise.all(seats.map(({ account }) => view.isLeaving(account)));
  const size = areLeaving.filter((is) => !is).length + (goes ? -1 : 1);
  return size === quorumOf(size)
    ? [`With ${count(size, "validator")} none may fail: the chain halts while one is offline.`]
    : [];
}

/** Else only the last vote would find out that a call fails. Of several calls each may need the one before. */
async function tryCall({ client, deployment }: Voter, motion: Motion): Promise<void> {
  const [first] = effectsOf(deployment, motion);
  if (first === undefined) return;
  await client.provider.call(first).catch((error: unknown) => {
    throw chainError(error, "Trying the motion");
  });
}

const AFTER_UPGRADE = [
  "New jobs now go to the new market. Earlier jobs and prepaid balances stay in the old one.",
  "Tell the owners of workers to install this release and run: conun-worker stake move",
].join("\n");

async function afterPassing(voter: Voter, motion: Motion): Promise<string> {
  const { leaving, joining } = motion;
  if (upgradeIn(voter.deployment, motion) !== undefined) return AFTER_UPGRADE;
  if (joining !== NOBODY) return welcome(voter, joining);
  return voter.seats.some(({ account }) => sameAddress(account, leaving))
    ? seeOff(voter, leaving)
    : "It has been executed.";
}

/** Votes for a motion, and says what has come of it. */
export async function cast(
  voter: Voter,
  motion: Motion,
  { warnings: given = [], asks = false }: Casting = {},
): Promise<void> {
  const { client, view, deployment, out, signal } = voter;
  const tally = await view.tallyOf(motion);
  await tryCall(voter, motion);
  const { text: does, isPlain, fault } = await inWords(voter, motion);
  if (fault !== undefined) {
    const hint = `Install the release that the proposer used, or propose this one with \`${COMMAND} network upgrade\`.`;
    throw cliError("USAGE", `This motion cannot be verified: ${fault}.`, { hint });
  }
  const unusual = isPlain
    ? []
    : ["No command creates this kind of motion: agree only if you understand each of its calls."];
  const warnings = [...given, ...unusual, ...(await sizeWarnings(voter, motion))];
  for (const warning of warnings) out.note(warning);
  const about = { ok: true, id: tally.id, does, warnings };
  if (voter.dryRun)
    return out.result({ ...about, dryRun: true }, `it would vote to ${does}\nnothing was sent (--dry-run)`);
  if (asks || warnings.length > 0) await confirmSpending(voter, `Vote to ${does}?`, warnings.length === 0);

  const passed = hasPassed(await sendToMembers(client, deployment.members, ["vote", motion, tally.id], signal));
  // Another vote may have passed it since: then there is no tally, or a new one.
  const now = passed ? undefined : await view.tallyOf(motion).catch(() => undefined);
  if (now?.id === tally.id) {
    const needed = `It needs ${count(now.missing, "more vote")} within two weeks, by the same command or: ${agreeLine(now)}`;
    return out.result({ ...about, passed, missing: now.missing }, `Voted to ${does}.\n${needed}`);
  }
  if (!passed)
    return out.result({ ...about, passed }, `Voted to ${does}.\n\`${COMMAND} network members\` shows its status.`);
  out.result({ ...about, passed, missing: 0 }, `Passed: to ${does}.\n${await afterPassing(voter, motion)}`);
}
