// Motions by which the members call CONUN's contracts together.
import { isSameMotion, marketMotion, paymentMotion, readAgenda } from "@conun/network-node/internal";
import { address, getTerms, sameAddress, toUnits } from "@conun/sdk";
import type { Terms } from "@conun/sdk/internal";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { pairs, timeText } from "../../../output/output.ts";
import type { MemberOption } from "../member-option.ts";
import { cast, slipWarnings } from "./cast.ts";
import { connectAny, connectVoter } from "./voter.ts";
import { termsRows } from "./words.ts";

/** `conun network pay ADDRESS CON`. */
export async function payCommand(
  context: Context,
  to: string,
  amount: bigint,
  options: MemberOption & { readonly again?: true },
) {
  if (amount === 0n) throw cliError("USAGE", "The amount must be greater than zero.");
  await using voter = await connectVoter(context, options);
  const { client, deployment } = voter;
  const motion = paymentMotion(deployment, address(to), amount);
  const { open, passed } = await readAgenda(client, deployment.members, context.signal);
  const made = passed.findLast((one) => isSameMotion(one.motion, motion));
  // Who agrees too late must not begin a second payment.
  if (made !== undefined && !options.again && !open.some((one) => isSameMotion(one.motion, motion))) {
    const time = timeText((await client.provider.getBlock(made.block))?.timestamp ?? 0);
    const text = `This payment has already passed, and was made at ${time}. To pay a second time, add --again.`;
    return context.out.result({ ok: true, passed: true, missing: 0, block: made.block }, text);
  }
  const second = made === undefined ? [] : ["The same payment was made recently; this is a second one."];
  await cast(voter, motion, { warnings: [...slipWarnings(to), ...second], asks: true });
}

/** `expiryFloor` is wei here. */
export interface TermsOptions extends MemberOption, Partial<Omit<Terms, "lonelyShare">> {}

/** `conun network terms`. */
export async function termsCommand(context: Context, options: TermsOptions): Promise<void> {
  const { member: _, expiryFloor, ...fees } = options;
  const changes = { ...fees, ...(expiryFloor === undefined ? {} : { expiryFloor: toUnits(expiryFloor) }) };
  const isAsking = Object.keys(changes).length === 0;
  await using voter = await (isAsking ? connectAny : connectVoter)(context, options);
  const { number, ...now } = await getTerms(voter.client, { signal: context.signal });
  if (Object.entries(changes).every(([name, value]) => now[name as keyof Terms] === value)) {
    const text = pairs(termsRows(now));
    return context.out.result(
      { ok: true, number, terms: now },
      isAsking ? text : `These terms are already in effect.\n${text}`,
    );
  }
  await cast(voter, marketMotion(voter.deployment, "setTerms", { ...now, ...changes }, number), { asks: true });
}

/** `conun network resolver add GAME`. */
export async function addResolverCommand(context: Context, game: string, options: MemberOption): Promise<void> {
  await using voter = await connectVoter(context, options);
  await cast(voter, marketMotion(voter.deployment, "addResolver", address(game, "game")), { asks: true });
}

/** `conun network resolver disable GAME`. */
export async function disableResolverCommand(context: Context, game: string, options: MemberOption): Promise<void> {
  await using voter = await connectVoter(context, options);
  const isUsual = sameAddress(game, voter.deployment.disputeGame);
  const warnings = isUsual
    ? ["This is the default dispute resolver: jobs that do not choose another could no longer be posted."]
    : [];
  await cast(voter, marketMotion(voter.deployment, "voidResolver", address(game, "game")), { warnings, asks: true });
}
