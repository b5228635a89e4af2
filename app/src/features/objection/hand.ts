import { signal } from "@preact/signals";

/** Who plays the reader's games: nobody, this window, another one, or nobody because the account is locked. */
export type Hand = "none" | "here" | "elsewhere" | "locked";

export const hand = signal<Hand>("none");

/** Counts up when the reader wants the games to be played in this window. */
export const wanted = signal(0);

export function playHere(): void {
  if (hand.value !== "here") wanted.value++;
}
