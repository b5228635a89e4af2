import { signal } from "@preact/signals";
import { coordinatorUrl } from "../../../worker-node/src/fleet/public/protocol.ts";
import { remembered } from "../browser/remembered.ts";
import { network } from "./network.ts";

const STARTED = "computes-for";
const LAST = "coordinator";

/** The public coordinators that this site offers. The browser connects to no other, whatever a link says. */
export function coordinators(): readonly string[] {
  const listed = [network().coordinators ?? []].flat();
  return [...new Set(listed.flatMap((url) => coordinatorUrl(String(url)) ?? []))];
}

/** The last one that this browser worked for, or else a random one, so that newcomers spread over all. */
export const usualCoordinator = (offered: readonly string[]): string =>
  offered.find((url) => url === remembered.get(LAST)) ?? offered[Math.floor(Math.random() * offered.length)] ?? "";

export const hasJoined = (): boolean => remembered.get(LAST) !== undefined;

/** The coordinator for which the owner has started this browser. It outlasts a reload, and holds for all windows. */
export const startedFor = signal(remembered.get(STARTED));
addEventListener("storage", () => {
  startedFor.value = remembered.get(STARTED);
});

/** Starts this browser for a coordinator, or stops it. */
export function computeFor(coordinator: string | undefined): void {
  startedFor.value = coordinator;
  remembered.set(STARTED, coordinator ?? "");
  if (coordinator !== undefined) remembered.set(LAST, coordinator);
}
