// The chain's time. Workers lose stake by its deadlines, so it does not run while the network stands still: afterwards
// it goes on where it was, a little faster than clocks do until it has caught up with them.
import { OWN_CHAIN } from "@conun/sdk/protocol";

/** Seconds between blocks while nobody sends anything. */
export const IDLE_SECONDS = OWN_CHAIN.idleSeconds;
/** The most that one block adds while somebody may have a deadline. */
const LONGEST_STEP = OWN_CHAIN.longestStep;
/** How fast a chain that is behind runs. */
const PACE = 1.2;
/** After so many seconds of blocks without a transaction nobody waits to get one in: the time leaps to the clocks'. */
const QUIET_SECONDS = 600;
/** Seconds by which the clocks of members may differ without a proposal being refused. */
const TOLERANCE = 5;
/** Seconds from a block's time until it is decided, which the next one makes up for. */
const DECIDING = 2;

/** What a member's machine says, in seconds. */
export interface Readings {
  /** Since 1970; it may be wrong. */
  wall(): number;
  /** Since any moment; it never leaps. */
  steady(): number;
}

const MACHINE: Readings = { wall: () => Date.now() / 1000, steady: () => performance.now() / 1000 };

/** A member's view of which time the next block may have. */
export class ChainClock {
  readonly #now: Readings;
  /** Time of the newest block, and when it came. */
  #last: number;
  #came: number;
  /** What the chain's time was then, fractions included. */
  #then: number;
  #quietSince: number;
  #hasProposed = false;
  /** Seconds by which this machine's clock is plainly behind those of the others. */
  #correction = 0;

  /** @param isBeginning No block was made yet: nothing has a deadline. */
  constructor(last: number, isBeginning: boolean, now: Readings = MACHINE) {
    this.#now = now;
    this.#last = last;
    this.#came = now.steady();
    this.#then = last + LONGEST_STEP; // how long ago it came is not known
    this.#quietSince = isBeginning ? Number.NEGATIVE_INFINITY : this.#came;
  }

  /** Hears of a block that is decided. */
  advance(time: number, isEmpty: boolean): void {
    const steady = this.#now.steady();
    if (!isEmpty || this.#stoodStill()) this.#quietSince = steady;
    this.#then = Math.min(Math.max(this.#reading(), time), time + DECIDING);
    [this.#last, this.#came, this.#hasProposed] = [time, steady, false];
    const behind = time - this.#now.wall();
    this.#correction = behind > 2 * TOLERANCE ? behind : 0;
  }

  /**
   * Seconds until the next block can be made: no two share a second, and a chain that is ahead slows down.
   *
   * @param delay Seconds that the block is made after its earliest moment.
   */
  wait(delay = 0): number {
    const sinceLast = this.#now.steady() - this.#came;
    return Math.max(0, delay + Math.min(this.#last + 1 - this.#reading(), PACE - sinceLast));
  }

  /** The time of a block that this member proposes now. Its second try is what nobody refuses. */
  propose(): number {
    // Not so for the first block, or the chain would begin in 1970.
    const wanted = this.#hasProposed && this.#quietSince !== Number.NEGATIVE_INFINITY ? 0 : Math.floor(this.#reading());
    this.#hasProposed = true;
    return Math.max(this.#last + 1, wanted);
  }

  /** The time of a block that is made now, while the chain is behind this machine's clock. */
  delayedTime(): number | undefined {
    const time = Math.max(this.#last + 1, Math.floor(this.#reading()));
    return time < Math.floor(this.#now.wall()) ? time : undefined;
  }

  /** One second more is always right, so members whose clocks disagree still make blocks together. */
  accepts(time: number): boolean {
    if (time === this.#last + 1) return true;
    const isInPace = time <= this.#paced() + TOLERANCE || this.#isQuiet(TOLERANCE);
    return time > this.#last && time <= this.#wall() + TOLERANCE && isInPace;
  }

  #reading(): number {
    return this.#isQuiet(0) ? this.#wall() : Math.min(this.#wall(), this.#paced());
  }

  #wall(): number {
    return this.#now.wall() + this.#correction;
  }

  #paced(): number {
    return Math.min(this.#then + PACE * (this.#now.steady() - this.#came), this.#last + LONGEST_STEP);
  }

  #isQuiet(tolerance: number): boolean {
    if (this.#quietSince === Number.NEGATIVE_INFINITY) return true;
    return !this.#stoodStill() && this.#came - this.#quietSince + tolerance >= QUIET_SECONDS;
  }

  /** Whether the next block is later than rounds with absent proposers explain. */
  #stoodStill(): boolean {
    return this.#now.steady() - this.#came > 2 * LONGEST_STEP;
  }
}
