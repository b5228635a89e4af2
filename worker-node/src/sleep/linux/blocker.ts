import { MANAGER } from "../../idle/linux/logind.ts";
import { LinuxPresence, sessionBus, systemBus } from "../../idle/linux/presence.ts";
import { onBattery } from "../../idle/linux/sensors.ts";
import type { Inhibitor } from "../inhibitor.ts";
import type { SleepBlocker, SleepTimer } from "../power.ts";
import { gnomeTimers, inhibitGnome } from "./gnome.ts";
import { inhibitSleep } from "./logind.ts";

/** Desktops offer no sleep timer under a minute. */
const AWAY_SECONDS = 30;

/** Typing in a remote terminal does not restart a desktop's sleep timer. */
const NO_TERMINALS = { read: async () => ({ inputIdle: Number.POSITIVE_INFINITY, fullScreen: false }) };

/** logind cannot tell an automatic suspend from a deliberate one, so its lock is held only while nobody is at a display. */
export class LinuxBlocker implements SleepBlocker {
  readonly hint =
    "Use the system's service (`sudo conun-worker service install --system`), or allow this account the polkit action " +
    "org.freedesktop.login1.inhibit-block-sleep, or turn off automatic suspend.";
  readonly #displays = new LinuxPresence(process.env, undefined, NO_TERMINALS);

  async mayBlock(): Promise<boolean> {
    if (await onBattery()) return false;
    const { inputIdle = AWAY_SECONDS } = await this.#displays.read();
    return inputIdle >= AWAY_SECONDS;
  }

  block(): Inhibitor {
    const lock = inhibitSleep("block");
    // Before systemd 257, a lock does not stop a suspend that its own user's desktop asks for.
    const session = sessionBus(process.env);
    void inhibitGnome(session);
    return {
      ...lock,
      release: () => {
        lock.release();
        session.close();
      },
    };
  }

  async timers(): Promise<readonly SleepTimer[]> {
    const bus = systemBus(process.env);
    const manager = await bus.properties(MANAGER);
    bus.close();
    const sleeps = /suspend|hibernate|sleep/.test(String(manager?.get("IdleAction")));
    const own = sleeps ? [{ owner: "logind", seconds: Number(manager?.get("IdleActionUSec")) / 1e6 }] : [];
    return [...(await gnomeTimers()), ...own];
  }

  close(): void {
    this.#displays.close();
  }
}
