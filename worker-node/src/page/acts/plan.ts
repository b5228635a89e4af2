import { formatCon, fromUnits } from "@conun/sdk";
import type { CommandContext } from "../../commands/context.ts";
import { requireStaysOn } from "../../commands/home-pc.ts";
import { consentOf } from "../../commands/init.ts";
import { simulate } from "../../commands/simulate.ts";
import { unitsOf } from "../../commands/stake-checks.ts";
import type { SimulatedWeek } from "../../simulate/week.ts";
import type { Verdict } from "../owner-view.ts";
import { noteProgress, readProgress } from "../progress.ts";
import type { Asked } from "../requests.ts";
import { readStanding } from "../standing.ts";

const CONSENT_DAYS = 7;

/** Notes the stake that `simulate` recommends, or another amount in the same parts. Nothing is sent. */
export async function plan(context: CommandContext, asked: Asked<"plan">): Promise<void> {
  const named = asked.con === undefined ? undefined : unitsOf(asked.con);
  await requireStaysOn(context, readProgress(context.loaded.stateDir));
  const [{ week, proposal }, { holdings }] = await Promise.all([simulate(context), readStanding(context)]);
  const { votes, proofs } = proposal;
  const units = named ?? unitsOf(String(votes + proofs));
  const text = (some: bigint) => formatCon(fromUnits(some));
  const amounts = { con: text(units), votes: text((units * votes) / (votes + proofs)) };
  const commands = holdings?.hasWallet === false ? await commandsFor(context, holdings.owner, amounts) : undefined;
  await noteProgress(context.loaded.stateDir, { plan: { ...amounts, verdict: verdictOn(week), commands } });
}

const verdictOn = ({ earned, kept }: SimulatedWeek): Verdict =>
  earned === 0n ? "no-work" : kept > 0n ? "pays" : "costs";

async function commandsFor(context: CommandContext, owner: string, { con, votes }: { con: string; votes: string }) {
  const { command, stakeCommand } = await consentOf(context, { amount: con, validDays: CONSENT_DAYS }, owner);
  return [stakeCommand, `${command} --votes ${votes}`];
}
