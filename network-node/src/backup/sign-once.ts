// A key that signs two different votes for one block counts as a dishonest member's. CometBFT prevents that by a file with
// what it has signed last; but that of a backup is old, and the member may still run where the backup was made.
import { existsSync } from "node:fs";
import { readFile, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { writePrivate } from "@conun/sdk/internal/node";
import { quorumOf, reachableMembers } from "@conun/sdk/members";
import { UNREVIEWED } from "../access/admission.ts";
import { networkError } from "../errors.ts";
import type { MemberFolder } from "../folder/folder.ts";
import { type Seat, seatOf } from "../folder/seat.ts";
import { askStatus } from "../health/status.ts";
import { isSoleValidator } from "../member/roster.ts";
import { hasChain } from "./chain-files.ts";

export const SIGNED = "data/consensus/data/priv_validator_state.json";
const VOTE_LOG = "data/consensus/data/cs.wal";
/** In a member's folder from when it is restored until its key may sign. It holds the time of the backup. */
export const RESTORED = "data/restored";

/** The old one may have had a block more than the others tell, and have voted on the next; one more may come meanwhile. */
const MARGIN = 4;
/** A member that tells of so many more blocks than most do cannot silence this one for longer. */
const MOST_AHEAD = 100;

/** The first block for which a key has surely signed nothing, by the newest blocks of the others. */
function firstUnsigned(blocks: readonly number[]): number {
  const middle = blocks.toSorted((a, b) => a - b)[blocks.length >> 1] as number;
  return Math.min(Math.max(...blocks), middle + MOST_AHEAD) + MARGIN;
}

async function lastSigned({ path }: MemberFolder): Promise<number> {
  const signed = join(path, SIGNED);
  return existsSync(signed) ? Number(JSON.parse(await readFile(signed, "utf8")).height) : 0;
}

/** A sole validator that has signed blocks but lacks them would wait for them forever. @throws NetworkError `MEMBER_FOLDER_INVALID` */
export async function requireOwnChain(folder: MemberFolder): Promise<void> {
  const { path, settings } = folder;
  if (!isSoleValidator(folder) || hasChain(path) || (await lastSigned(folder)) === 0) return;
  const message = `${path} has the keys of "${settings.name}", but not its chain, and no other validator has that. It cannot start.`;
  const hint = `Earlier releases backed the chain up only with --chain. Restore such a backup instead, or a snapshot into this folder, or copy \`data\` from the old folder. If other validators have joined since, copy data/members.json from one of them. Otherwise, create a new network.`;
  throw networkError("MEMBER_FOLDER_INVALID", message, { hint });
}

/**
 * The chain of a sole validator continues from its backup, so the key must sign the next block whatever it signed before. No other
 * validator has seen those votes.
 */
async function resumeAlone({ path }: MemberFolder): Promise<void> {
  for (const name of [SIGNED, VOTE_LOG]) await rm(join(path, name), { recursive: true, force: true });
  await (hasChain(path) ? rename(join(path, RESTORED), join(path, UNREVIEWED)) : rm(join(path, RESTORED)));
}

/**
 * Before a member starts: it does not run elsewhere, and if it is restored, it signs only blocks that are yet to come.
 *
 * @throws NetworkError `MEMBER_MAY_SIGN_TWICE`, `MEMBER_FOLDER_INVALID`
 */
export async function signOnce(folder: MemberFolder, seats: readonly Seat[], signal: AbortSignal): Promise<void> {
  const own = seatOf(folder.settings, folder.keys);
  const refuse = (message: string, more = {}): Error => networkError("MEMBER_MAY_SIGN_TWICE", message, more);
  if (await askStatus(own, signal)) throw refuse(`"${own.name}" runs already, at ${own.url}.`);
  const [mark, signed] = [join(folder.path, RESTORED), join(folder.path, SIGNED)];
  await requireOwnChain(folder);
  if (!existsSync(mark)) return;
  if (isSoleValidator(folder)) return resumeAlone(folder);

  const answers = await Promise.all(reachableMembers(seats).map((member) => askStatus(member, signal)));
  const told = answers.filter((status) => status !== undefined);
  const witness = told.find(({ account, connected }) => [account, ...connected].includes(own.account));
  if (witness !== undefined) throw refuse(`"${own.name}" still runs elsewhere, as "${witness.name}" reports.`);
  const blocks = told.filter(({ isCatchingUp }) => !isCatchingUp).map(({ block }) => block);
  const needed = quorumOf(seats.length);
  if (blocks.length < needed) {
    const message = `"${own.name}" was restored, and may already have signed the next block. It could skip that block if ${needed} other validators produced it, but only ${blocks.length} can.`;
    const hint = `Start the other validators. If the chain cannot continue without this one, make sure that its old machine never runs it again, and delete ${mark}: it then signs immediately.`;
    throw refuse(message, { hint });
  }
  const height = firstUnsigned(blocks);
  const before = await lastSigned(folder);
  if (before < height) await writePrivate(signed, JSON.stringify({ height: String(height), round: 0, step: 0 }), true);
  await rm(mark);
}
