import { coinName } from "@conun/cli-kit/internal";
import {
  type Accused,
  type Conun,
  formatCon,
  getGasFunds,
  type Job,
  type PlayedGame,
  workingCapital,
} from "@conun/sdk";
import type { ChallengeOptions, PlayerEvent, Rest, VerifyProgress, WorkingCapital } from "@conun/sdk/internal";
import { feeCap } from "../../connect.ts";
import type { Context } from "../../globals.ts";
import { count, timeText } from "../../output/output.ts";
import { confirmSpending } from "../job/plan/confirm.ts";
import { tellRewardNeeds } from "./claims.ts";

/** Why nothing happens that a person can change or has to know. */
const RESTS: Partial<Record<Rest, string>> = {
  poor: "waiting: the account has too few native tokens for the bond and gas; send it some (CON, where that pays for gas)",
  late: "too late: the deadline has passed",
  dear: "waiting: at the current gas price, it costs more than it earns",
  lost: "no local result matches the challenged one",
};

export async function tellCapital(
  { out }: Context,
  { client }: Conun,
  job: Job,
  games: number,
): Promise<WorkingCapital> {
  const [capital, coins] = await Promise.all([
    workingCapital(client, { games, resolver: job.spec.resolver }),
    client.address === undefined ? undefined : getGasFunds(client, { address: client.address }),
  ]);
  const { bonds, gas, total } = capital;
  const short = coins !== undefined && coins < total;
  const held = short ? `; the account holds ${formatCon(coins)}, which is not enough for all of them at once` : "";
  const taken = `bonds ${formatCon(bonds)} ${coinName(client.deployment)}`;
  out.note(
    `${taken} (returned if you win, less the cost of the other side's moves), gas at most ${formatCon(gas)}${held}`,
  );
  return capital;
}

/** Says what challenging results takes, asks, and plays to the end. */
export async function challengeNow(
  context: Context,
  conun: Conun,
  job: Job,
  results: readonly Accused[],
  pledge = true,
): Promise<readonly PlayedGame[]> {
  await tellCapital(context, conun, job, results.length);
  await confirmSpending(context, `Challenge ${count(results.length, "result")}?`);
  const games = await playGames(context, job, results, { pledge });
  for (const result of results) await tellRewardNeeds(context, conun, result, pledge);
  return games;
}

/** Challenges results and plays to the end; where that is interrupted, it says what is at stake. */
async function playGames(
  context: Context,
  job: Job,
  results: readonly Accused[],
  options: Pick<ChallengeOptions, "pledge" | "atOnce">,
  tell: typeof tellChallenge = tellChallenge,
): Promise<readonly PlayedGame[]> {
  const { signal } = context;
  const play = feeCap(context); // it holds for games too
  const running = new Map<string, PlayedGame>();
  const onProgress = (progress: VerifyProgress): void => {
    const event = progress.stage === "playing" ? progress.event : undefined;
    // The account may play about other jobs: their ends are told to whoever asks for these.
    if ((event?.type === "game" || event?.type === "over") && event.game.game.jobId !== job.id) return;
    tell(context, progress);
    if (event?.type === "game") running.set(event.game.id, event.game);
    if (event?.type === "over") running.delete(event.game.id);
  };
  try {
    return await job.challenge(results, { ...options, signal, play, onProgress });
  } finally {
    if (signal.aborted) for (const game of running.values()) context.out.note(leftAlone(game));
  }
}

/** What becomes of a game that nobody plays on. @param now Unix seconds. */
export function leftAlone({ id, clock }: PlayedGame, now = Date.now() / 1000): string {
  const due = clock.movedAt + clock.challengerLeft;
  const when = due > now ? `before ${timeText(due)}` : "immediately";
  const bond = formatCon(clock.challengerBond);
  return `dispute ${id} is still open: run the same command again ${when}, or its bond of ${bond} may be lost`;
}

export function tellChallenge({ out }: Context, progress: VerifyProgress): void {
  if (progress.stage === "searching") {
    const { result, step } = progress;
    const place = `batch ${result.batch}, slot ${result.slot}`;
    if (step.kind === "asked")
      out.note(`${place}: its leaves are withheld; paid to have position ${step.position} published`);
    if (step.kind === "wrong") out.note(`${place}: position ${step.position} is wrong`);
    if (step.kind === "refuted") out.note(`${place}: refuted, because the data was not published`);
  }
  if (progress.stage === "playing") tellGame(out, progress.event);
}

function tellGame(out: Context["out"], event: PlayerEvent): void {
  if (event.type === "game")
    out.note(`dispute ${event.game.id}: ${event.game.clock.state}, round ${event.game.clock.round}`);
  if (event.type === "over") out.note(`dispute ${event.game.id}: ${event.won ? "won" : "lost"}, by ${event.ending}`);
  const error = event.type === "trouble" || event.type === "failed" ? event.error : undefined;
  if (error !== undefined) out.note(error.message);
  if (event.type === "rest" && RESTS[event.rest] !== undefined) out.note(`${nameOf(event.key)}: ${RESTS[event.rest]}`);
}

/** A game by its id; a finding is `jobId/batch/slot/turn`. */
function nameOf(key: string): string {
  const [, batch, slot] = key.split("/");
  return batch === undefined ? `dispute ${key}` : `batch ${batch}, slot ${slot}`;
}
