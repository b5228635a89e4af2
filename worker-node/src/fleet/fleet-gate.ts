import type { Standstill } from "../idle/gate.ts";
import type { Hold } from "../idle/rules.ts";

const NOBODY: Hold = {
  ...{ reason: "no-seat", text: "No machine of the fleet is free" },
  ...{ todo: "See each machine's reason with: conun-worker fleet", until: undefined },
};

/** A fleet stands still while none of its machines is free. */
export class FleetGate implements Standstill {
  readonly #cores: () => number;
  readonly #own: () => Hold | undefined;
  #since: number | undefined;
  #heldMs = 0;

  /**
   * @param cores Those of all machines that are free.
   * @param own What holds the hub's own machine.
   */
  constructor(cores: () => number, own: () => Hold | undefined) {
    this.#cores = cores;
    this.#own = own;
  }

  get hold(): Hold | undefined {
    const own = this.#own();
    if (own?.reason === "paused") return own;
    return this.#since === undefined ? undefined : NOBODY;
  }

  get standsMs(): number {
    return this.#since === undefined ? 0 : performance.now() - this.#since;
  }

  get heldMs(): Standstill["heldMs"] {
    return new Map([["no-seat", this.#heldMs + this.standsMs]]);
  }

  /** Some machine is free now, or none is any more. */
  look(): void {
    if (this.#cores() === 0) this.#since ??= performance.now();
    else {
      this.#heldMs += this.standsMs;
      this.#since = undefined;
    }
  }
}
