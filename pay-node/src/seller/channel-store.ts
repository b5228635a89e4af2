import type { DatabaseSync } from "node:sqlite";
import { atomically } from "@conun/sdk/internal/database";
import {
  type Channel,
  type ChannelLockStorage,
  type ChannelStorage,
  type ChannelUpdateResult,
  InMemoryChannelStorage,
} from "@x402/evm/batch-settlement/server";

/** x402's records of channels, in the seller's books. */
export class ChannelStore implements ChannelStorage {
  /** Which channels have a request in progress. Requests end with this process, so the locks are not stored. */
  readonly locks: ChannelLockStorage = new InMemoryChannelStorage();
  readonly #database: DatabaseSync;
  readonly #withCharge = new Map<string, () => void>();

  constructor(database: DatabaseSync) {
    this.#database = database;
    // The chain has gone on since the last process. Records up to version 0.3.0 may also name a request that ended with it.
    database.exec("UPDATE channel SET record = json_remove(record, '$.pendingRequest', '$.onchainSyncedAt')");
  }

  async get(channelId: string): Promise<Channel | undefined> {
    return this.#read(channelId.toLowerCase());
  }

  async list(): Promise<Channel[]> {
    const rows = this.#database.prepare("SELECT record FROM channel").all();
    return rows.map(({ record }) => JSON.parse(record as string));
  }

  /** Channels whose payer has begun a withdrawal, and of which something is not claimed. */
  endangered(): Channel[] {
    const rows = this.#database
      .prepare(
        `SELECT record FROM channel WHERE record ->> 'withdrawRequestedAt' > 0
           AND record ->> 'chargedCumulativeAmount' != record ->> 'totalClaimed' AND record ->> 'balance' != record ->> 'totalClaimed'`,
      )
      .all();
    return rows.map(({ record }) => JSON.parse(record as string));
  }

  async updateChannel(
    channelId: string,
    update: (current: Channel | undefined) => Channel | undefined,
  ): Promise<ChannelUpdateResult> {
    const id = channelId.toLowerCase();
    const current = this.#read(id);
    const channel = update(current);
    if (channel === current) return { channel, status: "unchanged" };
    if (channel === undefined) {
      this.#database.prepare("DELETE FROM channel WHERE id = ?").run(id);
      return { channel, status: "deleted" };
    }
    atomically(this.#database, () => {
      this.#database.prepare("INSERT OR REPLACE INTO channel VALUES (?, ?)").run(id, JSON.stringify(channel));
      if (channel.chargedCumulativeAmount !== current?.chargedCumulativeAmount) this.#withCharge.get(id)?.();
    });
    return { channel, status: "updated" };
  }

  /** Has something written in the very commit in which `charge` raises a channel's total. */
  async charging<T>(channelId: string, alongside: () => void, charge: () => Promise<T>): Promise<T> {
    this.#withCharge.set(channelId.toLowerCase(), alongside);
    try {
      return await charge();
    } finally {
      this.#withCharge.delete(channelId.toLowerCase());
    }
  }

  #read(id: string): Channel | undefined {
    const row = this.#database.prepare("SELECT record FROM channel WHERE id = ?").get(id);
    return row && JSON.parse(row.record as string);
  }
}
