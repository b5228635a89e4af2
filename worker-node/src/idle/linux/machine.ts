import { LoadMeter } from "../load-meter.ts";
import type { Machine, PresenceSource, Reading } from "../reading.ts";
import { cpuTimes } from "./cpu-times.ts";
import { LinuxPresence } from "./presence.ts";
import { onBattery, temperature } from "./sensors.ts";

export class LinuxMachine implements Machine {
  readonly #load = new LoadMeter(cpuTimes);
  readonly #presence: PresenceSource;

  constructor(presence: PresenceSource = new LinuxPresence()) {
    this.#presence = presence;
  }

  get unseen(): readonly string[] {
    return this.#presence.unseen ?? [];
  }

  async read(own: readonly number[], containerSeconds = 0): Promise<Reading> {
    const nobody = { inputIdle: undefined, fullScreen: undefined };
    const [presence = nobody, battery, otherLoad, heat] = await Promise.all([
      this.#presence.read(),
      onBattery(),
      this.#load.read([process.pid, ...own], containerSeconds * 1000),
      temperature(),
    ]);
    return { ...presence, onBattery: battery, otherLoad, temperature: heat };
  }

  close(): void {
    this.#presence.close();
  }
}
