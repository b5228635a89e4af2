import type { Hex } from "@conun/sdk";
import type { Notes } from "../store/notes.ts";

const CLAIMS = "claims";

/** A slot on which money of this operator hangs, or may. */
export interface Stake {
  readonly job: Hex;
  readonly batch: bigint;
  readonly slot: number;
  readonly allotment: number;
}

type Noted = Omit<Stake, "batch"> & { readonly batch: string };

/** Slots that are claimed and not committed to yet, noted before the claim is sent: a restart finds them without any log. */
export class NotedClaims {
  readonly #notes: Pick<Notes, "get" | "set">;
  #all: readonly Stake[];

  constructor(notes: Pick<Notes, "get" | "set">) {
    this.#notes = notes;
    this.#all = (notes.get<Noted[]>(CLAIMS)?.value ?? []).map((one) => ({ ...one, batch: BigInt(one.batch) }));
  }

  get all(): readonly Stake[] {
    return this.#all;
  }

  add(claims: readonly Stake[]): void {
    this.#write([...this.#all.filter((one) => !claims.some((claim) => isSameSlot(one, claim))), ...claims]);
  }

  forget(isOver: (claim: Stake) => boolean): void {
    const rest = this.#all.filter((one) => !isOver(one));
    if (rest.length < this.#all.length) this.#write(rest);
  }

  #write(all: readonly Stake[]): void {
    this.#notes.set(
      CLAIMS,
      all.map((one): Noted => ({ ...one, batch: `${one.batch}` })),
    );
    this.#all = all;
  }
}

export const isSameSlot = (a: Stake, b: Stake): boolean =>
  a.job === b.job && a.batch === b.batch && a.slot === b.slot && a.allotment === b.allotment;
