import type { DatabaseSync } from "node:sqlite";
import type { Address, Hex } from "@conun/sdk";
import { readDatabase } from "../../../store/database.ts";
import { query } from "../../../store/queries.ts";
import { Table } from "../../../store/table.ts";
import { batchKey } from "../../../strategy/view.ts";
import { lessShare, type NodeAccount, totalOf } from "./balance.ts";

/** What a node computed of a batch. */
export interface NodeShare {
  readonly node: Address;
  readonly tasks: number;
  readonly steps: bigint;
  /** Wei that the market is expected to pay for it. */
  readonly pay: bigint;
  /** Those of the tasks and steps that two nodes computed. Each gets half of their pay. */
  readonly shared?: { readonly tasks: number; readonly steps: bigint } | undefined;
}

/** A batch that nodes worked on, until the market has paid it or never will. */
export interface NodeBatch {
  readonly job: Hex;
  readonly batch: bigint;
  /** Encoded. The worker may forget a job before it learns of the payment. */
  readonly spec: Hex;
  /** As published when the work was done. */
  readonly sharePercent: number;
  readonly shares: readonly NodeShare[];
  /** Unix milliseconds. */
  readonly recordedAt: number;
}

export interface Payment {
  readonly to: Address;
  readonly amount: bigint;
}

/** The first payout list that is not in the accounts yet. */
export interface NextPayout {
  readonly payer: Address;
  readonly number: number;
  /** When a list was last sent regardless of its gas. Unix milliseconds. */
  readonly remainderAt: number;
  /** The payer's CON before it took any of the owner's for this list. */
  readonly gasFunds?: bigint | undefined;
  /** Id and rows of the last attempt to send it. */
  readonly list?: Hex | undefined;
  readonly payments: readonly Payment[];
}

/** Wei that all nodes earned in an hour, less what the coordinator kept of forfeits. */
export interface NodeHour {
  /** Unix seconds of its start. */
  readonly hour: number;
  readonly amount: bigint;
}

const hourTable = (database: DatabaseSync): Table<NodeHour> =>
  new Table(database, "node_hour", { plain: ["hour"], bigints: ["amount"] });

/** A command may read a journal that an older worker wrote. */
const hasTables = (database: DatabaseSync): boolean =>
  database.prepare("SELECT 1 FROM sqlite_schema WHERE name = 'node_account'").get() !== undefined;

/** The part of the market's pay that was not the owner's. @param since Unix seconds. */
export function readNodeHours(databaseFile: string, since = 0): readonly NodeHour[] {
  using database = readDatabase(databaseFile);
  return database && hasTables(database) ? hourTable(database).select("WHERE hour > ?", since - 3600) : [];
}

interface Change {
  /** Is added to that hour's sum. */
  readonly earned?: NodeHour;
  readonly accounts?: readonly NodeAccount[];
  readonly removedAccounts?: readonly Address[];
  /** One without shares is removed. */
  readonly batches?: readonly NodeBatch[];
  readonly payout?: NextPayout;
}

/** The tables of public nodes' money, with a copy in memory. */
export class AccountStore {
  readonly #database: DatabaseSync;
  readonly #accountTable: Table<NodeAccount>;
  readonly #batchTable: Table<NodeBatch>;
  readonly #payoutTable: Table<NextPayout>;
  readonly accounts = new Map<Address, NodeAccount>();
  readonly batches = new Map<string, NodeBatch>();
  /** Each node's part of those batches, less the coordinator's share. */
  readonly pending = new Map<Address, { readonly tasks: number; readonly amount: bigint }>();
  payout: NextPayout | undefined;

  constructor(database: DatabaseSync) {
    this.#database = database;
    this.#accountTable = new Table(database, "node_account", {
      plain: [
        "node",
        "checksPassed",
        "tasks",
        "seenAt",
        "earnsSince",
        "paidAt",
        "excludedAt",
        "excludedFor",
        "evidence",
      ],
      bigints: ["due", "paid"],
      lists: ["held"],
    });
    this.#batchTable = new Table(database, "node_batch", {
      plain: ["job", "spec", "sharePercent", "recordedAt"],
      bigints: ["batch"],
      lists: ["shares"],
    });
    this.#payoutTable = new Table(database, "node_payout", {
      plain: ["payer", "number", "remainderAt", "list"],
      bigints: ["gasFunds"],
      lists: ["payments"],
    });
    if (!hasTables(database)) return;
    this.#remember({ accounts: this.#accountTable.select(""), batches: this.#batchTable.select("") });
    this.payout = this.#payoutTable.select("")[0];
  }

  /** Writes all of a change or nothing. */
  apply(change: Change): void {
    this.#database.exec("BEGIN IMMEDIATE");
    try {
      this.#write(change);
      this.#database.exec("COMMIT");
    } catch (error) {
      if (this.#database.isTransaction) this.#database.exec("ROLLBACK");
      throw error;
    }
    this.#remember(change);
  }

  #write({ accounts = [], removedAccounts = [], batches = [], earned, payout }: Change): void {
    for (const account of accounts) this.#accountTable.replace(account);
    for (const node of removedAccounts) query(this.#database, "DELETE FROM node_account WHERE node = ?").run(node);
    for (const record of batches) {
      if (record.shares.length > 0) this.#batchTable.replace(record);
      else
        query(this.#database, "DELETE FROM node_batch WHERE job = ? AND batch = ?").run(record.job, `${record.batch}`);
    }
    if (earned !== undefined) {
      const hours = hourTable(this.#database);
      hours.replace({ ...earned, amount: earned.amount + totalOf(hours.select("WHERE hour = ?", earned.hour)) });
    }
    if (payout !== undefined) this.#payoutTable.replace(payout, { id: 1 });
  }

  #remember({ accounts = [], removedAccounts = [], batches = [], payout }: Change): void {
    for (const account of accounts) this.accounts.set(account.node, account);
    for (const node of removedAccounts) this.accounts.delete(node);
    for (const record of batches) {
      const key = batchKey(record.job, record.batch);
      const before = this.batches.get(key);
      if (before !== undefined) this.#addPending(before, -1);
      this.#addPending(record, 1);
      if (record.shares.length > 0) this.batches.set(key, record);
      else this.batches.delete(key);
    }
    this.payout = payout ?? this.payout;
  }

  #addPending({ shares, sharePercent }: NodeBatch, sign: 1 | -1): void {
    for (const share of shares) {
      const before = this.pending.get(share.node);
      const tasks = (before?.tasks ?? 0) + sign * share.tasks;
      const amount = (before?.amount ?? 0n) + BigInt(sign) * lessShare(share.pay, sharePercent);
      if (tasks === 0 && amount === 0n) this.pending.delete(share.node);
      else this.pending.set(share.node, { tasks, amount });
    }
  }
}
