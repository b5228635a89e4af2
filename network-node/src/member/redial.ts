import { IDLE_SECONDS } from "../consensus/clock.ts";
import { consensusPeers } from "../engines/addresses.ts";
import { askComet } from "../engines/cometbft.ts";
import type { Seat } from "../folder/seat.ts";
import type { Settings } from "../folder/settings.ts";

/** Milliseconds without a block after which the members are dialled, and again. */
const SILENCE_MS = (IDLE_SECONDS + 5) * 1000;

/**
 * Dials the other members while no block comes. CometBFT does so itself, but after three minutes ever more seldom, and
 * after a day never again: a network that was cut for an hour would stand still for another.
 *
 * @returns What to call for each block, and at the end.
 */
export function redialInSilence(settings: Settings, peers: () => readonly Seat[]): { heard(): void; stop(): void } {
  // Those that are connected it passes over.
  const dial = () => askComet(settings, "dial_peers", { peers: consensusPeers(peers()) }).catch(() => undefined);
  const timer = setInterval(dial, SILENCE_MS);
  return { heard: () => void timer.refresh(), stop: () => clearInterval(timer) };
}
