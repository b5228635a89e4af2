import { cpus, freemem, totalmem } from "node:os";
import type { MachineLoad } from "@conun/sdk/internal/pools";
import type { Standstill } from "../../idle/gate.ts";
import { busyMs } from "../../idle/load-meter.ts";

const MIB = 2 ** 20;

interface Counters {
  readonly busyMs: number;
  readonly idleMs: number;
  readonly heldMs: number;
}

/** Measures the CPU and memory use of the whole machine, except while its owner has it back. */
export class MachineGauge {
  readonly #gate: Pick<Standstill, "heldMs">;
  #before: Counters | undefined;

  constructor(gate: Pick<Standstill, "heldMs">) {
    this.#gate = gate;
  }

  /** The load since the last call. Undefined at the first, and if the worker was paused at any time in between. */
  read(): MachineLoad | undefined {
    const [before, processors] = [this.#before, cpus()];
    const now = {
      busyMs: busyMs(processors),
      idleMs: processors.reduce((sum, { times }) => sum + times.idle, 0),
      heldMs: [...this.#gate.heldMs.values()].reduce((sum, ms) => sum + ms, 0),
    };
    this.#before = now;
    if (before === undefined || now.heldMs !== before.heldMs) return undefined;
    const [busy, idle] = [now.busyMs - before.busyMs, now.idleMs - before.idleMs];
    // The sums fall when a processor goes offline, and some systems list no processors.
    if (busy < 0 || idle < 0 || busy + idle === 0) return undefined;
    const total = totalmem();
    return {
      cpuPercent: Math.round((100 * busy) / (busy + idle)),
      threads: processors.length,
      usedMib: Math.round(Math.max(0, total - freemem()) / MIB),
      totalMib: Math.round(total / MIB),
    };
  }
}
