import { gasOfGame, withRoom } from "./cost.ts";
import { type Answer, gasToGo, type Moment, moveIn, moverOf, openingCost, sideOf } from "./game-moves.ts";
import type {
  ChallengeMove,
  DisputeView,
  FindingView,
  GameMove,
  GameView,
  Move,
  Need,
  Play,
  PlayClock,
  Rest,
  Secrets,
} from "./play.ts";
import { clockEnd, keyOf } from "./words.ts";

/**
 * What a player does now, in all its games: a function of what stands on the chain, of what only the player knows, and of
 * the time. It keeps nothing: after a restart, or a reorganisation, it is asked again and says what is to be done then.
 * The rules, by the names that moves carry:
 *
 * Any game:
 * - **G1** Only what the contract stores counts: where its segment is not that of the events, these are read again, from another node.
 * - **G2** A move is made as soon as it can be: the clock is one for all of them. Nothing is conceded: a lost game costs
 *   what it costs already.
 * - **G3** Under a disabled resolver: whoever has a bond in the game cancels, and has back what is left of it.
 * - **G4** The assignment was refuted elsewhere: the challenger collects its bond, and the reward if it came first.
 * - **G5** The other's clock is over: `timeout`. One's own is over: only the last step can still be proved, until somebody
 *   calls `timeout`.
 * - **G6** No move while all that are left cost more gas than what is saved: the stake, or the reward, and the bond.
 *
 * Defender:
 * - **D1** Challenged: open, with the first midpoints. Each opening brings more coins than the whole game takes, so any number
 *   of games is defended with those of one: the most urgent are opened first, the others when these have paid.
 * - **D2** A position beyond the count is opened as the empty leaf, which ends the game.
 * - **D3** Divide the segment into true states, if both its ends are true ones.
 * - **D4** Prove the last step.
 *
 * Challenger:
 * - **C1** Pick the first part whose end is not the true state; if all are, the result was right and the game is lost.
 * - **C2** The last pick carries the step's proof.
 * - **C3** Prove, where a pick was made without.
 * - **C4** Challenge the first wrong position of a finding, once, while the window leaves time for it, if what it is worth
 *   exceeds the gas of a whole game, and what of the bond pays the defence, by `minProfit`. The most valuable findings
 *   come first; games that run have their gas set aside. A rival of our own result has only to be worth the gas of refuting
 *   a liar that is silent: else a requester's worker could spoil each small batch, and have our result for a penalty.
 * - **C5** Somebody else's game is no reason to wait: it may be there to lose, or be a bot's that would have the reward
 *   as the only challenger.
 */
export function nextMoves(view: DisputeView, secrets: Secrets, clock: PlayClock): Play {
  const moment = { view, secrets, clock };
  const moves: Move[] = [];
  const needs: Need[] = [];
  const rests = new Map<string, Rest>();
  const wakes: number[] = [];
  for (const game of view.games) {
    const side = sideOf(game, secrets);
    if (side === undefined) continue;
    const answer = moveIn(game, side, moment);
    if ("need" in answer) needs.push(answer.need);
    else if ("rest" in answer) rests.set(game.id, answer.rest);
    else moves.push(gameMove(game, answer));
    if (isRunning(game) && moverOf(game) !== side) wakes.push(clockEnd(game.clock) + 1);
  }
  const begun = begin(moment);
  for (const [key, rest] of begun.rests) rests.set(key, rest);
  moves.push(...begun.moves);
  const late = (deadline: number | undefined): number => deadline ?? Number.POSITIVE_INFINITY;
  moves.sort((a, b) => late(a.deadline) - late(b.deadline) || 0);
  const ahead = wakes.filter((time) => time > clock.now);
  const affordable = withinFunds(moves, rests, moment);
  return { moves: affordable, needs, rests, wakeAt: ahead.length > 0 ? Math.min(...ahead) : undefined };
}

/** Openings that the funds do not reach for wait until others have paid for them. */
function withinFunds(moves: readonly Move[], rests: Map<string, Rest>, moment: Moment): Move[] {
  let left = moment.secrets.funds;
  return moves.filter((move) => {
    if (!("game" in move) || move.deed.kind !== "open") return true;
    left -= openingCost(moment);
    if (left < 0n) rests.set(move.game.id, "wait");
    return left >= 0n;
  });
}

const isRunning = ({ clock }: GameView): boolean => clock.state !== "none" && clock.state !== "over";

function gameMove(game: GameView, answer: Extract<Answer, { readonly rule: string }>): GameMove {
  const { deed, rule, deadline } = answer;
  const { state, round } = game.clock;
  // Short tasks have the same segment in several rounds.
  return { game, deed, rule, deadline, key: `${game.id}/${state}/${round}/${game.segmentHash}/${deed.kind}` };
}

interface Begun {
  readonly moves: ChallengeMove[];
  readonly rests: Map<string, Rest>;
}

/** What of a challenger's bond pays the defence: one part of so many. */
const DEFENCE_SHARE = 3n;

/** New challenges: C4 and C5. */
function begin(moment: Moment): Begun {
  const { view, secrets, clock } = moment;
  const begun: Begun = { moves: [], rests: new Map() };
  if (view.void) return begun;
  const { gas, minProfit } = secrets.policy;
  const perGame = gasOfGame("challenger", gas) * clock.gasPrice;
  const value = withRoom(view.bonds.challenger);
  const leastWorth = ({ isRival }: FindingView): bigint =>
    isRival ? (gas.challenge + gas.close) * clock.gasPrice : perGame + value / DEFENCE_SHARE + minProfit;
  let funds = secrets.funds - (secrets.reserve ?? 0n) - setAside(moment);
  const best = [...view.findings].sort((a, b) => (a.worth < b.worth ? 1 : a.worth > b.worth ? -1 : 0));
  for (const finding of best) {
    const key = keyOf(finding);
    const last = finding.windowEndsAt - clock.margin;
    const own = view.games.filter((game) => keyOf(game.game) === key && sideOf(game, secrets) !== undefined);
    // What was played once cannot be played again.
    const position = finding.wrong.find((wrong) => own.every(({ game }) => game.position !== wrong));
    if (position === undefined || !finding.stands || own.some(isRunning)) continue;
    const wait = (rest: Rest): void => void begun.rests.set(key, rest);
    if (clock.now > last) wait("late");
    else if (finding.worth < leastWorth(finding)) wait("dear");
    else if (value + perGame > funds) wait("poor");
    else {
      funds -= value + perGame;
      const deed = { kind: "challenge", position, value } as const;
      begun.moves.push({ finding, deed, rule: "C4", deadline: finding.windowEndsAt, key: `${key}/challenge` });
    }
  }
  return begun;
}

/**
 * Coins that the games that run may still take. Of those that wait for their opening one pays for the next, where defenders
 * need no bond.
 */
function setAside(moment: Moment): bigint {
  const { view, secrets, clock } = moment;
  const cost = openingCost(moment);
  let sum = 0n;
  let opening = 0n;
  for (const game of view.games) {
    const side = sideOf(game, secrets);
    if (side === undefined || !isRunning(game)) continue;
    if (side === "defender" && game.clock.state === "challenged")
      opening = view.bonds.defender === 0n ? cost : opening + cost;
    else sum += gasToGo(game, side, secrets.policy.gas) * clock.gasPrice;
  }
  return sum + opening;
}
