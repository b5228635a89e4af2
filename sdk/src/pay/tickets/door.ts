import { failure } from "../../errors/failure.ts";
import type { Hex } from "../../protocol/primitives.ts";
import type { PayStore } from "../store/store.ts";
import { readTicket, TICKET_NAME, type Ticket } from "./ticket.ts";

export interface DoorOptions {
  /** Remembers who came in. All scanners of one door share it. */
  readonly store: PayStore;
  /** The shop's public key. */
  readonly key: Hex;
  readonly event: string;
  readonly door: string;
}

/** What a door says to a code. Only `admitted` lets somebody in. `at`: when it came in, in milliseconds since 1970. */
export type Admission =
  | { readonly verdict: "invalid" }
  | { readonly verdict: "admitted" | "other-event" | "other-door" | "refunded"; readonly ticket: Ticket }
  | { readonly verdict: "used"; readonly ticket: Ticket; readonly at: number };

/** The tickets that a shop has taken back. */
export interface RefundedTickets {
  readonly format: 1;
  readonly key: Hex;
  readonly tickets: readonly Pick<Ticket, "event" | "seat">[];
}

/** Lets each ticket of one event and door in once, without any connection. */
export class Door {
  readonly #options: DoorOptions;

  /** @throws ConunError `ARGUMENT_INVALID`. */
  constructor(options: DoorOptions) {
    if (!/^0x0[23][0-9a-f]{64}$/i.test(options.key)) {
      throw failure("ARGUMENT_INVALID", "key: it is not the ticket key that a shop names when it starts.");
    }
    for (const name of ["event", "door"] as const) {
      if (!TICKET_NAME.test(options[name])) throw failure("ARGUMENT_INVALID", `${name}: no ticket has such a name.`);
    }
    this.#options = { ...options, key: options.key.toLowerCase() as Hex };
  }

  /** That a ticket came in is stored before this resolves. */
  async admit(code: string): Promise<Admission> {
    const { store, key, event, door } = this.#options;
    const ticket = readTicket(code, key);
    if (ticket === undefined) return { verdict: "invalid" };
    if (ticket.event !== event) return { verdict: "other-event", ticket };
    if (ticket.door !== door) return { verdict: "other-door", ticket };
    let admission: Admission = { verdict: "admitted", ticket };
    const used = this.#keyOf("used", ticket);
    await store.update([used, this.#keyOf("refunded", ticket)], ([at, refunded]) => {
      if (refunded !== undefined) admission = { verdict: "refunded", ticket };
      else if (at !== undefined) admission = { verdict: "used", ticket, at: Number(at) };
      return admission.verdict === "admitted" ? { [used]: String(Date.now()) } : {};
    });
    return admission;
  }

  /**
   * Refuses refunded tickets from now on, for good.
   *
   * @returns How many of them are of this event.
   * @throws ConunError `ARGUMENT_INVALID` unless it is this shop's list.
   */
  async refuse(list: RefundedTickets): Promise<number> {
    const { store, key, event } = this.#options;
    if (list?.format !== 1 || list.key !== key || !Array.isArray(list.tickets)) {
      throw failure("ARGUMENT_INVALID", "This is not this shop's list of refunded tickets.");
    }
    const own = list.tickets.filter((one) => one?.event === event && Number.isSafeInteger(one.seat));
    await store.update([], () => Object.fromEntries(own.map((one) => [this.#keyOf("refunded", one), "yes"])));
    return own.length;
  }

  /** By the seat, since a code has several spellings. */
  #keyOf(what: "used" | "refunded", { event, seat }: Pick<Ticket, "event" | "seat">): string {
    return `door/1/${this.#options.key}/${event}/${seat}/${what}`;
  }
}
