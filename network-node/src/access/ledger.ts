import { readFileSync } from "node:fs";
import { deserialize, serialize } from "node:v8";
import { setBounded } from "@conun/sdk/internal";
import { writePrivate } from "@conun/sdk/internal/node";
import { decodeWorkerProfile } from "@conun/sdk/internal/pools";
import { dataPath, type MemberFolder } from "../folder/folder.ts";
import type { Day, Machine, User } from "./entries.ts";
import { whyNoPlace } from "./machine-places.ts";
import { dayOf, type Period, within } from "./periods.ts";
import { type AccessRecord, recordFormat, termsSchema } from "./records.ts";

export type { Machine, User };

interface State {
  /** The first block that was not read yet. */
  next: number;
  closed: boolean;
  isTrusted: boolean;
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
  /** By owner, including those that were removed. */
  readonly machines: Map<string, Machine>;
  /** By job id or account: the Unix time until which it is listed as stopped. */
  readonly stopped: Map<string, number>;
  /** The keys of the task streams that have been counted, oldest first. Earlier releases saved none. */
  streams?: Set<string>;
  /** The last block in which a job was posted that is not one of the scheduler's. */
  lastPosting?: number;
  pool?: { readonly name: string; readonly manager: string };
}

/** It includes the block, because an older release keeps the stamp while it reads on. */
const stampOf = ({ next }: State): string => `${recordFormat()} ${next}`;

function readSaved(file: string): (State & { readonly stamp?: string }) | undefined {
  try {
    return deserialize(readFileSync(file));
  } catch {
    return undefined; // missing or damaged
  }
}

/** @param outdated Keeps a closed network closed while its chain is read again. */
function initialState({ genesis }: MemberFolder, outdated: State | undefined): State {
  return {
    next: 0,
    closed: outdated?.closed ?? genesis.closed ?? false,
    isTrusted: false,
    validators: new Set(genesis.founders.map(({ account }) => account.toLowerCase())),
    users: new Map(),
    hashes: new Map(),
    accounts: new Map(),
    charges: new Map(),
    peers: outdated?.peers ?? new Map(),
    machines: new Map(),
    stopped: new Map(),
  };
}

export const LEDGER_FILE = "access.bin";
/** Payments that await a refund; the oldest is forgotten for one more. */
const MAX_CHARGES = 200_000;
const MAX_STREAMS = 20_000;

interface Payment {
  readonly amount: bigint;
  readonly ms: number;
  /** Whether it posts the job. */
  readonly isNew: boolean;
  /** The key of a new job's task stream, all of which counts as one job. */
  readonly stream: string | undefined;
}

/** What the chain says about access: whether the network is closed, its users, and their compute usage. */
export class Ledger {
  readonly state: State;
  readonly #file: string;

  constructor(folder: MemberFolder) {
    this.#file = dataPath(folder, LEDGER_FILE);
    const saved = readSaved(this.#file);
    // Another release has skipped the records that it did not know, so the chain is read again from its start.
    const isComplete = saved !== undefined && saved.stamp === stampOf(saved);
    this.state = isComplete ? saved : initialState(folder, saved);
  }

  save(): Promise<void> {
    return writePrivate(this.#file, serialize({ ...this.state, stamp: stampOf(this.state) }), true);
  }

  /** @param amount Wei of the transfer that carries the record. */
  apply(record: AccessRecord, amount: bigint, ms: number): void {
    const { state } = this;
    if (record.kind === "network") state.closed = record.closed;
    else if (record.kind === "trust") state.isTrusted = record.isTrusted;
    else if (record.kind === "user") this.#setTerms(record.name, record.terms);
    else if (record.kind === "pool") state.pool = { name: record.pool, manager: record.manager };
    else if (record.kind === "machine-removed") this.#removeMachines(({ owner }) => owner === record.owner);
    else if (record.kind === "drain") this.#changeMachine(record.owner, { isDraining: record.isDraining });
    else if (record.kind === "profile")
      this.#changeMachine(record.owner, { profile: decodeWorkerProfile(record.profile) });
    else if (record.kind === "stop") this.#stop(record, ms);
    else {
      const user = state.users.get(record.name);
      if (user === undefined) return;
      if (record.kind === "account") state.accounts.set(record.account, user);
      else if (record.kind === "follower") user.follower = record.peer;
      else if (record.kind === "machine") this.#setMachine(user, record);
      else {
        dayIn(user, ms)[record.purpose] += amount;
        dayIn(user, ms).advance += BigInt(record.advance ?? 0);
        const machine = state.machines.get(record.owner ?? "");
        if (machine !== undefined && record.purpose === "stake") machine.staked += amount;
      }
    }
  }

  charge(job: string, payer: string, { amount, ms, isNew, stream }: Payment): void {
    const { accounts, charges } = this.state;
    const user = accounts.get(payer);
    if (user === undefined) return;
    const day = dayIn(user, ms);
    day.compute += amount;
    if (isNew && (stream === undefined || this.#addStream(stream))) day.jobs++;
    setBounded(charges, job + payer, [...(charges.get(job + payer) ?? []), { day, amount }], MAX_CHARGES);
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

  /** @returns Whether it is new. */
  #addStream(key: string): boolean {
    this.state.streams ??= new Set();
    const { streams } = this.state;
    if (streams.has(key)) return false;
    streams.add(key);
    if (streams.size > MAX_STREAMS) streams.delete(streams.keys().next().value as string);
    return true;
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
    else this.#removeMachines((machine) => machine.user === user);
  }

  /** Two validators may give away the same place or name at once. The first record wins. */
  #setMachine(user: User, { machine: name, owner, operator, hash }: AccessRecord & { kind: "machine" }): void {
    const { machines, hashes } = this.state;
    const machine = { staked: 0n, ...machines.get(owner), name, user, owner, operator, hash, removedUnder: undefined };
    if (whyNoPlace(machine, this.state) !== undefined) return;
    machines.set(owner, machine);
    hashes.set(hash, user);
  }

  #changeMachine(owner: string, changes: Pick<Machine, "isDraining" | "profile">): void {
    const machine = this.state.machines.get(owner);
    if (machine !== undefined) Object.assign(machine, changes);
  }

  #stop({ ids, until }: AccessRecord & { kind: "stop" }, ms: number): void {
    const { stopped } = this.state;
    for (const [id, end] of stopped) if (end * 1000 < ms) stopped.delete(id);
    for (const id of ids) stopped.set(id, until);
  }

  #removeMachines(isMeant: (machine: Machine) => boolean): void {
    for (const machine of this.state.machines.values()) if (isMeant(machine)) machine.removedUnder = machine.user.hash;
  }
}

function dayIn({ days }: User, ms: number): Day {
  days[dayOf(ms)] ??= { compute: 0n, job: 0n, advance: 0n, stake: 0n, gas: 0n, jobs: 0 };
  return days[dayOf(ms)] as Day;
}

/** A user's total of one kind in a period, or in all time. */
export const totalOf = ({ days }: User, kind: keyof Day, period?: Period): bigint =>
  (period ? within(days, period) : Object.values(days)).reduce((sum, day) => sum + BigInt(day[kind]), 0n);

export const isActiveMachine = ({ removedUnder, user }: Machine, ms: number): boolean =>
  removedUnder === undefined && stateOf(user, ms) === "active";

export function stateOf({ hash, expires }: User, ms: number): "active" | "expired" | "revoked" {
  if (hash === null) return "revoked";
  return expires !== null && ms >= expires * 1000 ? "expired" : "active";
}
