import {
  type GroupOptions,
  type StorageLogger,
  type StorageServiceOptions,
  signerOfKey,
  storageError,
} from "@conun/sdk/internal/storage";
import type { CID } from "multiformats/cid";
import type { Opened, Surroundings } from "../helia-storage.ts";
import type { KeeperKey } from "../keeper-key.ts";
import { Calls } from "./calls.ts";
import { Group, type GroupParts } from "./group.ts";
import { Reader } from "./reader.ts";
import { Roster } from "./roster.ts";

/** Longest pin in a group, where only checkpoints and files can be freed: outputs are kept for 30 days, and games may wait for 90. */
const MAX_SECONDS = 120 * 86_400;

/** The options of a member, with what is usual in a group. */
export function asMember(options: StorageServiceOptions): StorageServiceOptions {
  const { maxSeconds = MAX_SECONDS } = options.retention ?? {};
  return { ...options, retention: { ...options.retention, maxSeconds } };
}

/** What a member is before its service starts: its node is made with it. */
export class Member implements Surroundings {
  readonly #options: GroupOptions;
  readonly #logger: StorageLogger;
  readonly #roster: Roster;
  readonly #reader: Reader;
  #opened: Opened | undefined;

  constructor(options: GroupOptions, logger: StorageLogger) {
    this.#options = options;
    this.#logger = logger;
    this.#roster = new Roster(options, logger);
    this.#reader = new Reader(this.#roster);
  }

  block(cid: CID, named: readonly string[], signal: AbortSignal | undefined): Promise<Uint8Array> {
    return this.#reader.block(cid, named, signal);
  }

  opened(parts: Opened): void {
    this.#opened = parts;
  }

  /** The key of the group's receipts. Throws StorageError `STORAGE_BAD_INPUT` if it is none, or wanted and missing. */
  keeperKey(isWanted: boolean): KeeperKey | undefined {
    const { keeperKey } = this.#options;
    if (keeperKey === undefined && !isWanted) return undefined;
    try {
      return signerOfKey(keeperKey ?? "");
    } catch {
      // What was thrown may quote the key.
      const hint =
        "Give all validators the same one, 0x and 64 digits: each has to be able to sign any job's receipts.";
      throw storageError("STORAGE_BAD_INPUT", "group.keeperKey is not a private key.", undefined, hint);
    }
  }

  /** Its part in the group, once its node runs. Throws StorageError `STORAGE_BAD_INPUT` for wrong options. */
  async join(
    parts: Pick<GroupParts, "node" | "uploads" | "chain" | "now">,
    options: StorageServiceOptions,
  ): Promise<Group> {
    if (this.#opened === undefined) throw new Error("the node of this validator does not run");
    checkNumbers(this.#options);
    const [roster, reader, logger] = [this.#roster, this.#reader, this.#logger];
    const calls = await Calls.open(this.#options, roster, parts.now);
    return new Group({ ...this.#opened, ...parts, roster, reader, logger }, calls, options);
  }
}

/** Throws StorageError `STORAGE_BAD_INPUT` for numbers that make no sense. */
function checkNumbers({ copies, awaySeconds, compareSeconds }: GroupOptions): void {
  if (copies !== undefined && !(Number.isInteger(copies) && copies >= 1)) {
    throw storageError("STORAGE_BAD_INPUT", `group.copies is a whole number from 1 on, not ${copies}.`);
  }
  for (const [name, seconds] of Object.entries({ awaySeconds, compareSeconds })) {
    if (seconds === undefined || seconds > 0) continue;
    throw storageError("STORAGE_BAD_INPUT", `group.${name} is a time above 0, not ${seconds}.`);
  }
}
