import { readFileSync } from "node:fs";
import { conunTimelockAbi } from "@conun/contracts";
import {
  decodeUpgrade,
  encodeUpgrade,
  succeeds,
  type Upgrade,
  upgradeId,
  withUpgrades,
} from "@conun/contracts/internal";
import { type Client, chainError } from "@conun/sdk";
import { writePrivate } from "@conun/sdk/internal/node";
import { upgradesIn } from "@conun/sdk/members";
import { Interface, toQuantity } from "ethers";
import { dataPath, type MemberFolder } from "../folder/folder.ts";
import type { OwnDeployment } from "../folder/genesis.ts";
import { LIMITS } from "../gateway/limits.ts";

export const UPGRADES_FILE = "upgrades.json";

export interface TimelockLog {
  readonly topics: readonly string[];
  readonly data: string;
}

/** Runs `eth_getLogs`. */
type GetLogs = (filter: {
  address: string;
  topics: string[];
  fromBlock: string;
  toBlock: string;
}) => Promise<readonly TimelockLog[]>;

const TIMELOCK = new Interface(conunTimelockAbi);
const EXECUTED = TIMELOCK.getEvent("CallExecuted")?.topicHash as string;

/** The upgrades that the validators have decided, read from the timelock's events. A file saves reading them again. */
export class Upgrades {
  readonly #founded: OwnDeployment;
  readonly #file: string;
  #all: readonly Upgrade[] = [];
  /** The first block that was not read yet. */
  #next = 0;
  #savedAt: number;

  constructor(folder: MemberFolder) {
    this.#founded = folder.genesis.deployment;
    this.#file = dataPath(folder, UPGRADES_FILE);
    try {
      const saved = JSON.parse(readFileSync(this.#file, "utf8"));
      const all = upgradesIn(saved);
      if (Number.isSafeInteger(saved.next) && all.length === saved.upgrades.length)
        [this.#all, this.#next] = [all, saved.next];
    } catch {
      // Missing or damaged: the chain is read from its start.
    }
    this.#savedAt = this.#next;
  }

  /** Oldest first. */
  get all(): readonly Upgrade[] {
    return this.#all;
  }

  /** The network's deployment after them. */
  get deployment(): OwnDeployment {
    return withUpgrades(this.#founded, this.#all);
  }

  /** Reads the blocks up to `head`. @returns The upgrades that were found in them. */
  async read(getLogs: GetLogs, head: number, signal: AbortSignal): Promise<readonly Upgrade[]> {
    const before = this.#all.length;
    while (this.#next <= head) {
      signal.throwIfAborted();
      const last = Math.min(head, this.#next + LIMITS.logBlocks - 1);
      const range = { fromBlock: toQuantity(this.#next), toBlock: toQuantity(last) };
      for (const log of await getLogs({ address: this.#founded.timelock, topics: [EXECUTED], ...range })) {
        const { id, data } = TIMELOCK.decodeEventLog("CallExecuted", log.data, log.topics);
        const upgrade = decodeUpgrade(data);
        if (upgrade && upgradeId(upgrade) === id && succeeds(upgrade, this.deployment))
          this.#all = [...this.#all, upgrade];
      }
      this.#next = last + 1;
    }
    return this.#all.slice(before);
  }

  /** As {@link read}, for the validator that owns the file. */
  async refresh(getLogs: GetLogs, head: number, signal: AbortSignal): Promise<readonly Upgrade[]> {
    const found = await this.read(getLogs, head, signal);
    if (found.length > 0 || this.#next - this.#savedAt >= LIMITS.logBlocks) {
      await writePrivate(
        this.#file,
        JSON.stringify({ next: this.#next, upgrades: this.#all.map(encodeUpgrade) }),
        true,
      );
      this.#savedAt = this.#next;
    }
    return found;
  }
}

/** The network's deployment now, also while the folder's own node is stopped or behind. */
export async function currentDeployment(
  folder: MemberFolder,
  { provider }: Client,
  signal: AbortSignal,
): Promise<OwnDeployment> {
  const upgrades = new Upgrades(folder);
  try {
    await upgrades.read((filter) => provider.getLogs(filter), await provider.getBlockNumber(), signal);
  } catch (error) {
    signal.throwIfAborted();
    throw chainError(error, "Reading the network's upgrades");
  }
  return upgrades.deployment;
}
