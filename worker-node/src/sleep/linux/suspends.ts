import type { Logger } from "pino";
import { MANAGER } from "../../idle/linux/logind.ts";
import { systemBus } from "../../idle/linux/presence.ts";
import { Loop } from "../../services/loop.ts";
import { KeptInhibitor } from "../kept-inhibitor.ts";
import type { SuspendListener } from "../power.ts";
import { inhibitSleep } from "./logind.ts";

/** Without a signal, logind is asked this often: a connection that was lost brings none. */
const LOOK_MS = 10_000;
/** logind's delay may be unlimited, and somebody waits for the machine. */
const LONGEST_DELAY_MS = 120_000;

/** Has logind wait for the listener before each suspend, until the signal fires. */
export function watchSuspends(listener: SuspendListener, log: Logger, signal: AbortSignal): void {
  const bus = systemBus(process.env);
  const delay = new KeptInhibitor({
    take: () => inhibitSleep("delay"),
    onRefused: (reason) => log.warn({ reason }, "cannot delay a suspend, so tasks may not be given up in time"),
  });
  let isSuspending = false;

  async function look(): Promise<void> {
    // Anybody can send a signal, so it only prompts the question.
    await bus.listen({ ...MANAGER, member: "PrepareForSleep" }, () => loop.wake());
    const manager = await bus.properties(MANAGER);
    if (manager?.get("PreparingForSleep") !== true) {
      if (isSuspending) listener.afterSuspend();
      isSuspending = false;
      delay.hold();
    } else if (!isSuspending) {
      isSuspending = true;
      await listener.beforeSuspend(Math.min(LONGEST_DELAY_MS, Number(manager.get("InhibitDelayMaxUSec")) / 1000));
      delay.release();
    }
  }

  const loop: Loop = new Loop(look, { name: "suspends", log, minMs: 50, maxMs: LOOK_MS });
  loop.start();
  signal.addEventListener("abort", async () => {
    await loop.stop();
    delay.release();
    bus.close();
  });
}
