import { isOnBattery } from "../../windows/power.ts";
import { cpuTimes } from "../../windows/processes.ts";
import { LoadMeter } from "../load-meter.ts";
import { type Machine, NOTHING_SEEN, type Reading } from "../reading.ts";
import { seldom } from "../seldom.ts";
import { inputIdleSeconds } from "./input.ts";
import { isScreenTaken } from "./screen.ts";

/** Asks Windows through its own functions. */
export class WindowsMachine implements Machine {
  unseen: readonly string[] = [];
  readonly #load = new LoadMeter(async (pids) => new Map([...cpuTimes()].filter(([pid]) => pids.includes(pid))));
  readonly #loadBeside = seldom((own: readonly number[]) => this.#load.read([process.pid, ...own]));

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

  close(): void {}
}
