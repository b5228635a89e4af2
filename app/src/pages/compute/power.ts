import { computed, signal } from "@preact/signals";
import { remembered } from "../../browser/remembered.ts";
import { type Hold, holdOf } from "../../core/compute.ts";

interface Battery extends EventTarget {
  readonly charging: boolean;
  readonly level: number;
}

export const visible = signal(!document.hidden);
document.addEventListener("visibilitychange", () => {
  visible.value = !document.hidden;
});

/** Undefined where the browser does not say. */
export const battery = signal<{ readonly charging: boolean; readonly level: number } | undefined>(undefined);
const source = (navigator as { readonly getBattery?: () => Promise<Battery> }).getBattery?.();
void source?.then((found) => {
  const read = (): void => {
    battery.value = { charging: found.charging, level: found.level };
  };
  read();
  for (const name of ["chargingchange", "levelchange"]) found.addEventListener(name, read);
});

export const onBattery = signal(remembered.get("on-battery") === "yes");
export function allowBattery(allowed: boolean): void {
  onBattery.value = allowed;
  remembered.set("on-battery", allowed ? "yes" : "no");
}

/** Why this device must not compute now; undefined if it may. */
export const hold = computed<Hold | undefined>(() =>
  holdOf({ visible: visible.value, charging: battery.value?.charging, onBattery: onBattery.value }),
);

/** Whether the screen can be kept on; browsers allow it to pages that came by https, or from this machine. */
export const canStayOn: boolean = "wakeLock" in navigator;

/** Keeps the screen on until the signal fires, also after the page was hidden for a while. */
export function stayOn(signal: AbortSignal): void {
  if (!canStayOn) return;
  let lock: WakeLockSentinel | undefined;
  const take = async (): Promise<void> => {
    if (document.hidden || signal.aborted) return;
    // Refused where the battery is nearly empty: then the screen goes off, and computing rests.
    lock = await navigator.wakeLock.request("screen").catch(() => undefined);
    if (signal.aborted) void lock?.release();
  };
  document.addEventListener("visibilitychange", take, { signal });
  signal.addEventListener("abort", () => void lock?.release(), { once: true });
  void take();
}
