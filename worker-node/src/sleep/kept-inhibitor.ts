import { steadyNow } from "@conun/sdk/internal";
import { Component } from "../component.ts";
import type { Inhibitor } from "./inhibitor.ts";

/** A refusal may end, as when somebody logs in. */
const RETRY_MS = 60_000;

interface KeptInhibitorParts {
  readonly take: () => Inhibitor;
  /** Hears each reason once, until the lock has been held again. */
  readonly onRefused: (reason: string) => void;
}

/** Holds a lock for as long as it is wanted, and takes it again after a refusal. */
export class KeptInhibitor extends Component<KeptInhibitorParts> {
  #current: Inhibitor | undefined;
  #notBefore = Number.NEGATIVE_INFINITY;
  #refusal: string | undefined;

  /** Call this again and again while the lock is wanted. */
  hold(): void {
    if (this.#current !== undefined || steadyNow() < this.#notBefore) return;
    const inhibitor = this.parts.take();
    this.#current = inhibitor;
    void inhibitor.granted.then((isHeld) => {
      if (isHeld) this.#refusal = undefined;
    });
    void inhibitor.ended.then((reason) => {
      if (this.#current !== inhibitor) return;
      this.release();
      this.#notBefore = steadyNow() + RETRY_MS;
      if (reason !== this.#refusal) this.parts.onRefused(reason);
      this.#refusal = reason;
    });
  }

  release(): void {
    this.#current?.release();
    this.#current = undefined;
  }
}
