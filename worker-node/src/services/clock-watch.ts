import { duration } from "@conun/cli-kit/internal";
import { steadyNow } from "@conun/sdk/internal";
import type { Logger } from "pino";
import type { Service } from "./service.ts";

/** Milliseconds by which clocks are set right without harm. */
const LEAST_MS = 60_000;
const HINT =
  "Enable time synchronisation, and keep the machine awake while results are open. Deadlines follow the chain's time.";

interface ClockWatchParts {
  readonly log: Pick<Logger, "warn">;
  /** This machine's time in milliseconds. */
  readonly wall?: () => number;
  /** Milliseconds that nobody can set. */
  readonly steady?: () => number;
}

/** Says when this machine's clock jumps: whoever reads its log would wonder. */
export class ClockWatch implements Service {
  readonly #log: ClockWatchParts["log"];
  readonly #apart: () => number;
  #last: number;

  constructor({ log, wall = Date.now, steady = steadyNow }: ClockWatchParts) {
    this.#log = log;
    this.#apart = () => wall() - steady();
    this.#last = this.#apart();
  }

  round(): void {
    const apart = this.#apart();
    const jump = apart - this.#last;
    if (Math.abs(jump) < LEAST_MS) return;
    this.#last = apart;
    const size = duration(Math.abs(jump) / 1000);
    const what = jump > 0 ? `jumped forward by ${size}: it was set, or the machine slept` : `was set back by ${size}`;
    this.#log.warn({ seconds: Math.round(jump / 1000), hint: HINT }, `this machine's clock ${what}`);
  }
}
