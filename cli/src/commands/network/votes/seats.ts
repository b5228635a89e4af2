import { type Motion, motionOf } from "@conun/network-node/internal";
import { type Address, address, NOBODY, sameAddress } from "@conun/sdk";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import type { MemberOption } from "../member-option.ts";
import { cast, slipWarnings } from "./cast.ts";
import { welcome } from "./passed.ts";
import { connectVoter, isRefusal, LIST_HINT, type Voter } from "./voter.ts";

/** The account of a member; an account that is typed may also be one that is invited. */
function accountNamed({ seats }: Voter, text: string): Address {
  const seat = seats.find(({ name, account }) => name === text.toLowerCase() || sameAddress(account, text));
  if (seat !== undefined) return seat.account;
  if (text.startsWith("0x") && address(text) !== NOBODY) return address(text);
  throw cliError("USAGE", `No validator is named "${text}".`, { hint: LIST_HINT });
}

async function invite(voter: Voter, typed: string, more: Partial<Motion> = {}): Promise<void> {
  const { provider } = voter.client;
  const joining = address(typed, "account");
  if (joining === NOBODY || (await provider.getCode(joining)) !== "0x") {
    const hint = `Use the account that \`${COMMAND} network join\` printed for the new validator.`;
    throw cliError("USAGE", `${joining} is not the account of a node.`, { hint });
  }
  const isUsed = (await provider.getTransactionCount(joining)) > 0;
  const used = `${joining} has sent transactions, unlike a new validator's account. Is it someone's wallet?`;
  try {
    await cast(voter, motionOf({ ...more, joining }), {
      warnings: [...slipWarnings(typed), ...(isUsed ? [used] : [])],
    });
  } catch (error) {
    if (!isRefusal(error, "AlreadyInvited") || voter.dryRun) throw error;
    // Who passed it may have been interrupted before the coins were sent.
    voter.out.result(
      { ok: true, passed: true, missing: 0 },
      `That motion has already passed. ${await welcome(voter, joining)}`,
    );
  }
}

/** `conun network add ACCOUNT`. */
export async function addCommand(context: Context, account: string, options: MemberOption): Promise<void> {
  await using voter = await connectVoter(context, options);
  await invite(voter, account);
}

/** `conun network replace NAME ACCOUNT`. */
export async function replaceCommand(context: Context, name: string, account: string, options: MemberOption) {
  await using voter = await connectVoter(context, options);
  await invite(voter, account, { leaving: accountNamed(voter, name) });
}

/** `conun network remove NAME`. */
export async function removeCommand(context: Context, name: string, options: MemberOption): Promise<void> {
  await using voter = await connectVoter(context, options);
  const leaving = accountNamed(voter, name);
  await cast(voter, motionOf({ leaving }), { asks: leaving === voter.account });
}

/** `conun network leave`: it needs no other vote, and only the others' votes undo it. */
export async function leaveCommand(context: Context, options: MemberOption): Promise<void> {
  await using voter = await connectVoter(context, options);
  await cast(voter, motionOf({ leaving: voter.account }), { asks: true });
}
