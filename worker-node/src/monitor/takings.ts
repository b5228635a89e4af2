import type { Hex } from "@conun/sdk";
import type { MarketEvent } from "@conun/sdk/internal";
import { Component } from "../component.ts";
import { Payments } from "../fleet/payments.ts";
import type { Service, Shared } from "../services/service.ts";
import { batchKey } from "../strategy/view.ts";
import type { Counts } from "./counts.ts";

/** Payments that are remembered: where blocks were undone, they are told again. */
const REMEMBERED = 10_000;

/** Counts what results brought, from the start on. */
export class Takings
  extends Component<Pick<Shared, "journal"> & { readonly counts: Pick<Counts, "earned"> }>
  implements Service
{
  readonly #payments = new Payments({ ...this.parts, crew: this, books: { settle: () => {} } });
  readonly #counted = new Set<string>();
  #begun = false;

  round(): void {}

  /** What came before was paid to an earlier run. */
  takeUp(): void {
    this.#begun = true;
  }

  see(events: readonly MarketEvent[]): void {
    if (this.#begun) this.#payments.see(events);
  }

  paid(job: Hex, batch: bigint, { amount }: { readonly amount: bigint }): void {
    const key = batchKey(job, batch);
    if (this.#counted.has(key)) return;
    this.#counted.add(key);
    const [oldest] = this.#counted;
    if (this.#counted.size > REMEMBERED && oldest !== undefined) this.#counted.delete(oldest);
    this.parts.counts.earned(amount);
  }

  refuted(): void {}
}
