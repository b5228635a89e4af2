import { isOnBattery } from "../../windows/power.ts";
import { cpuTimes } from "../../windows/processes.ts";
import { LoadMeter } from "../load-meter.ts";
import { type Machine, NOTHING_SEEN, type Reading } from "../reading.ts";
import { inputIdleSeconds } from "./input.ts";
import { isScreenTaken } from "./screen.ts";

/** Measuring the load lists every process, so it is done less often than looking for the owner. */
const LOAD_MS = 900;

/** Asks Windows through its own functions. */
export class WindowsMachine implements Machine {
  unseen: readonly string[] = [];
  readonly #load = new LoadMeter(async (pids) => new Map([...cpuTimes()].filter(([pid]) => pids.includes(pid))));
  #otherLoad = 0;
  #measuredAt = Number.NEGATIVE_INFINITY;

  async read(own: readonly number[]): Promise<Reading> {
    try {
      const otherLoad = await this.#loadBeside(own);
      const seen = { inputIdle: inputIdleSeconds(), fullScreen: isScreenTaken(), onBattery: isOnBattery() };
      this.unseen = [];
      return { ...seen, otherLoad, temperature: undefined };
    } catch (error) {
      this.unseen = [`anything, because Windows' functions cannot be called (${(error as Error).message})`];
      return NOTHING_SEEN;
    }
  }

  async #loadBeside(own: readonly number[]): Promise<number> {
    if (performance.now() >= this.#measuredAt + LOAD_MS) {
      this.#otherLoad = await this.#load.read([process.pid, ...own]);
      this.#measuredAt = performance.now();
    }
    return this.#otherLoad;
  }

  close(): void {}
}
