import type { ResultLeaf } from "@conun/vm";
import { treeDepth } from "@conun/vm/internal";
import { sleep } from "../../abort.ts";
import { getAssignment } from "../../client/actions/market/batches.ts";
import type { Client } from "../../client/client.ts";
import { refundDataRequests, type SearchStep, searchWithheld } from "../../dispute/demand/search.ts";
import { keyOf } from "../../dispute/player/dispute-reader.ts";
import type { DisputePlayer } from "../../dispute/player/player.ts";
import type { PlayedGame, PlayerEvent, PlayerOptions } from "../../dispute/player/player-types.ts";
import type { DisputeSource } from "../../dispute/source.ts";
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { chainError } from "../../errors/revert.ts";
import type { AssignmentRef } from "../../protocol/dispute.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type Hex, NOBODY } from "../../protocol/primitives.ts";
import { batchRange } from "../../protocol/spec.ts";
import { joinChallenger } from "./challenger.ts";
import { pledgeAgainst } from "./pledge.ts";

/** A result whose leaves are withheld, and the true ones. */
export interface Withheld {
  /** What was revealed. */
  readonly root: Hex;
  readonly totalSteps: bigint;
  /** True leaves of the whole batch, by position. */
  readonly truth: ReadonlyMap<number, ResultLeaf>;
}

/** A result to challenge: where it is wrong, or what finding that takes. */
export interface Accused extends AssignmentRef {
  readonly wrong: readonly bigint[];
  readonly withheld?: Withheld | undefined;
  /** True leaves that are known, by position: they are not computed again for the pledge. */
  readonly truth?: ReadonlyMap<number, ResultLeaf> | undefined;
}

/** How results are challenged. */
export interface ChallengeOptions {
  /** How the games are played. */
  readonly play?: Partial<Omit<PlayerOptions, "client" | "source" | "resolver">> | undefined;
  /** Whether the batch is computed and its right root pledged first, for the reward; it is if left out. */
  readonly pledge?: boolean | undefined;
  /** Whether challenges go out without the short wait in which those of others are seen, who found the same. */
  readonly atOnce?: boolean | undefined;
  readonly onProgress?: ((progress: ChallengeProgress) => void) | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** How far the challenges are. */
export type ChallengeProgress =
  /** A result whose leaves are withheld is asked for them. */
  | { readonly stage: "searching"; readonly result: AssignmentRef; readonly step: SearchStep }
  | { readonly stage: "playing"; readonly event: PlayerEvent };

/** What happened meanwhile: time went by, others asked the same, fees rose, the chain did not answer. A search goes on. */
const PASSING = new Set([
  ...["DEMAND_MADE", "DEMANDS_FULL", "DEMAND_EXPIRED", "DEMAND_STATE_WRONG", "DEMAND_RUNS", "BOND_TOO_SMALL"],
  "CHAIN_UNAVAILABLE",
]);

/**
 * Looks at the chain in which a moment is drawn to challenge: where several found the same at once, the others see what the
 * first one has begun.
 */
const LOT_LOOKS = 20;
/** Seconds of a window below which it has no room for computing a batch and committing to it before the challenge. */
const SHORT_WINDOW = 600;

/**
 * Challenges results, and plays until each of them is refuted, or cannot be any more. Those whose leaves are withheld are
 * asked for them first. The right roots are pledged before that; where windows are short, while the games run.
 *
 * @returns The games about them, with their ends. Who did not show its leaves was refuted without a game.
 * @throws ConunError `ARGUMENT_INVALID` for a position that a batch's tree does not have; the signal's reason.
 */
export async function challengeResults(
  client: Client,
  source: DisputeSource,
  spec: JobSpec,
  results: readonly Accused[],
  options: ChallengeOptions = {},
): Promise<readonly PlayedGame[]> {
  const { play = {}, onProgress, signal } = options;
  const open = results.filter(({ wrong, withheld }) => wrong.length > 0 || withheld !== undefined);
  // Votes know no games.
  if (open.length === 0 || spec.resolver === NOBODY) return [];
  for (const result of open) requirePositions(spec, result);
  const { player, pledges, leave } = await joinChallenger(client, source, open, {
    resolver: spec.resolver,
    ...play,
    onEvent: (event) => {
      play.onEvent?.(event);
      onProgress?.({ stage: "playing", event });
    },
  });
  const pause = () => sleep(Math.max(50, client.pollingMs), signal);
  /** A commitment counts as long as it comes before the refutation. */
  const pledgeDuringGame = async (result: Accused): Promise<void> => {
    while (player.isOpen(result) && !player.isPlaying(result)) await pause();
    await pledges(pledge, client, source, result, options, true);
  };
  try {
    const drawn = sleep(options.atOnce === true ? 0 : Math.random() * LOT_LOOKS * client.pollingMs, signal);
    await Promise.all(
      open.map(async (result) => {
        const { jobId, batch, slot, turn, wrong } = result;
        const isUrgent = wrong.length > 0 && spec.challengeWindow < SHORT_WINDOW;
        await Promise.all([drawn, isUrgent || pledge(client, source, result, options, false)]);
        if (wrong.length > 0) player.accuse({ jobId, batch, slot, turn, wrong });
        await Promise.all([search(client, spec, result, player, options), isUrgent && pledgeDuringGame(result)]);
      }),
    );
    while (open.some((result) => player.isOpen(result))) await pause();
    const accused = new Set(open.map(keyOf));
    return player.games().filter(({ game }) => accused.has(keyOf(game)));
  } finally {
    await leave();
  }
}

/** Beyond its tasks a tree has empty leaves, up to a power of two. */
function requirePositions(spec: JobSpec, { batch, wrong }: Accused): void {
  const { count } = batchRange(spec, batch);
  const beyond = wrong.find((position) => position >= 2n ** BigInt(treeDepth(count)));
  if (beyond === undefined) return;
  const tasks = `${count} ${count === 1 ? "task" : "tasks"}`;
  throw failure("ARGUMENT_INVALID", `Batch ${batch} has ${tasks}: there is no position ${beyond} in it.`);
}

/** What fails here costs the reward at most: the result is challenged all the same. */
async function pledge(
  client: Client,
  source: DisputeSource,
  result: Accused,
  options: ChallengeOptions,
  isChallenged: boolean,
): Promise<void> {
  const { play, onProgress, signal } = options;
  if (options.pledge === false) return;
  const known = result.truth ?? result.withheld?.truth;
  try {
    await pledgeAgainst(client, source, result, { known, signal, maxFeePerGas: play?.maxFeePerGas }, isChallenged);
  } catch (thrown) {
    signal?.throwIfAborted();
    const error = chainError(thrown, "Sending the commitment");
    onProgress?.({ stage: "playing", event: { type: "trouble", doing: "sending the commitment", error } });
  }
}

/** Has a result show where it is wrong, until that is found or it does not stand any more. */
async function search(
  client: Client,
  spec: JobSpec,
  { withheld, ...accused }: Accused,
  player: DisputePlayer,
  { play, onProgress, signal }: ChallengeOptions,
): Promise<void> {
  if (withheld === undefined) return;
  const { jobId, batch, slot, turn } = accused;
  const result = { jobId, batch, slot, turn };
  const { root, totalSteps, truth } = withheld;
  const write = { signal, maxFeePerGas: play?.maxFeePerGas, fromBlock: play?.fromBlock };
  for (;;) {
    try {
      const held = await getAssignment(client, { jobId, batch, slot, signal });
      if (held.turn !== turn || held.status !== "revealed") {
        await refundDataRequests(client, { ...result, spec }, write);
        return;
      }
      const options = { truth: async () => truth, ...write };
      const step = await searchWithheld(client, { ...result, spec, root, totalSteps }, options);
      onProgress?.({ stage: "searching", result, step });
      if (step.kind === "wrong") player.accuse({ ...result, wrong: [step.position] });
      if (step.kind === "wrong" || step.kind === "right") return;
    } catch (thrown) {
      signal?.throwIfAborted();
      const error = chainError(thrown, "Asking for what is withheld");
      const event = { type: "trouble", doing: "asking for what is withheld", error } as const;
      onProgress?.({ stage: "playing", event });
      if (!(error instanceof ConunError && PASSING.has(error.code))) return;
    }
    await sleep(Math.max(50, client.pollingMs), signal);
  }
}
