import { readFileSync } from "node:fs";
import { deserialize, serialize } from "node:v8";
import { writePrivate } from "@conun/sdk/internal/node";
import type { AllowancePurpose } from "@conun/sdk/protocol";
import { dataPath, type MemberFolder } from "../folder/folder.ts";
import { dayOf, type Period, within } from "./periods.ts";
import { type AccessRecord, type Terms, termsSchema } from "./records.ts";

/** Wei that a user has put into jobs on one day, less refunds, and wei that it was sent for each purpose. */
type Day = Record<"compute" | AllowancePurpose, bigint> & { jobs: number };

export interface User extends Terms {
  readonly name: string;
  /** The CometBFT node that may follow the chain with this invitation. */
  follower?: string | undefined;
  readonly days: Record<number, Day>;
}

interface State {
  /** The first block that was not read yet. */
  next: number;
  closed: boolean;
  /** Accounts whose records count at that block. All addresses here are in lower case. */
  readonly validators: Set<string>;
  readonly users: Map<string, User>;
  /** By the hash of each secret that was ever issued, and by account. */
  readonly hashes: Map<string, User>;
  readonly accounts: Map<string, User>;
  /** By job and payer: what was charged and not refunded, oldest first. */
  readonly charges: Map<string, { readonly day: Day; amount: bigint }[]>;
  /** By CometBFT node id: the last block at which it was a validator's, or null while it is. */
  readonly peers: Map<string, number | null>;
}

export const LEDGER_FILE = "access.bin";
/** Payments that await a refund; the oldest is forgotten for one more. */
const MAX_CHARGES = 200_000;

/** What the chain says about access: whether the network is closed, its users, and their compute usage. */
export class Ledger {
  readonly state: State;
  readonly #file: string;

  constructor(folder: MemberFolder) {
    this.#file = dataPath(folder, LEDGER_FILE);
    try {
      this.state = deserialize(readFileSync(this.#file));
    } catch {
      // Missing or damaged: the chain is read from its start.
      const { closed = false, founders } = folder.genesis;
      const validators = new Set(founders.map(({ account }) => account.toLowerCase()));
      const [users, hashes, accounts, charges, peers] = [new Map(), new Map(), new Map(), new Map(), new Map()];
      this.state = { next: 0, closed, validators, users, hashes, accounts, charges, peers };
    }
  }

  save(): Promise<void> {
    return writePrivate(this.#file, serialize(this.state), true);
  }

  /** @param amount Wei of the transfer that carries the record. */
  apply(record: AccessRecord, amount: bigint, ms: number): void {
    const { state } = this;
    if (record.kind === "network") state.closed = record.closed;
    else if (record.kind === "user") this.#setTerms(record.name, record.terms);
    else {
      const user = state.users.get(record.name);
      if (user === undefined) return;
      if (record.kind === "account") state.accounts.set(record.account, user);
      else if (record.kind === "follower") user.follower = record.peer;
      else dayIn(user, ms)[record.purpose] += amount;
    }
  }

  charge(job: string, payer: string, { amount, ms, isNew }: { amount: bigint; ms: number; isNew: boolean }): void {
    const { accounts, charges } = this.state;
    const user = accounts.get(payer);
    if (user === undefined) return;
    const day = dayIn(user, ms);
    day.compute += amount;
    if (isNew) day.jobs++;
    charges.set(job + payer, [...(charges.get(job + payer) ?? []), { day, amount }]);
    if (charges.size > MAX_CHARGES) charges.delete(charges.keys().next().value as string);
  }

  /** A refund goes to the day that was charged, so that it never enlarges a later period's quota. */
  refund(job: string, payer: string, amount: bigint): void {
    let left = amount;
    for (const charge of this.state.charges.get(job + payer)?.toReversed() ?? []) {
      const kept = charge.amount > left ? charge.amount - left : 0n;
      const part = charge.amount - kept;
      charge.amount = kept;
      charge.day.compute -= part;
      left -= part;
    }
  }

  #setTerms(name: string, terms: object): void {
    const { users, hashes } = this.state;
    const known = users.get(name);
    const { data } = termsSchema.safeParse({ ...known, ...terms });
    if (data === undefined) return;
    if (known !== undefined && known.hash !== data.hash) known.follower = undefined;
    const user = Object.assign(known ?? { name, days: {} }, data);
    users.set(name, user);
    if (user.hash !== null) hashes.set(user.hash, user);
  }
}

function dayIn({ days }: User, ms: number): Day {
  days[dayOf(ms)] ??= { compute: 0n, job: 0n, stake: 0n, gas: 0n, jobs: 0 };
  return days[dayOf(ms)] as Day;
}

/** A user's total of one kind in a period, or in all time. */
export const totalOf = ({ days }: User, kind: keyof Day, period?: Period): bigint =>
  (period ? within(days, period) : Object.values(days)).reduce((sum, day) => sum + BigInt(day[kind]), 0n);

export function stateOf({ hash, expires }: User, ms: number): "active" | "expired" | "revoked" {
  if (hash === null) return "revoked";
  return expires !== null && ms >= expires * 1000 ? "expired" : "active";
}
