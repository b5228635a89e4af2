import { count, duration } from "@conun/cli-kit/internal";
import { quorumOf } from "@conun/sdk/members";
import { IDLE_SECONDS } from "../consensus/clock.ts";

export const ALERT_KINDS = ["behind", "disk", "clock", "peers", "crashes", "copies", "protocol"] as const;

/** Something that an administrator has to see to. The text says what to do; anybody may read it. */
export interface Alert {
  readonly kind: (typeof ALERT_KINDS)[number];
  readonly text: string;
}

/** What a member knows of itself. */
export interface Readings {
  /** Seconds since the last block came. */
  readonly silence: number;
  /** For each other member that answers: the blocks that it has more, and the seconds that this clock is ahead of its. */
  readonly others: readonly {
    readonly blocks: number;
    readonly seconds: number;
    /** Names the machine to upgrade, if that member has another protocol. */
    readonly mismatch?: string | undefined;
  }[];
  /** Bytes. */
  readonly disk: { readonly free: number; readonly size: number } | undefined;
  readonly storage: { readonly bytes: number; readonly quotaBytes: number } | undefined;
  /** Objects with too few copies, and for how many seconds there have been any. */
  readonly underCopied: { readonly objects: number; readonly seconds: number };
  readonly members: number;
  /** Names of the other members that it is not connected to. */
  readonly missing: readonly string[];
  /** How often each part has ended by itself, and whether it did lately. */
  readonly parts: readonly { readonly name: string; readonly crashes: number; readonly isShaky: boolean }[];
}

const GIB = 2 ** 30;
const LIMITS = {
  blocks: 5,
  silence: 4 * IDLE_SECONDS,
  clock: 5,
  /** Free disk: a tenth, or so many bytes of a large one. */
  free: { share: 0.1, bytes: 10 * GIB },
  quota: 0.9,
  underCopied: 900,
} as const;

/** The difference that more than half of the others reach: one whose own figure is wrong alarms nobody else. */
function byMost(differences: readonly number[]): number {
  const sorted = differences.toSorted((a, b) => a - b);
  const [low = 0, high = 0] = [sorted[(sorted.length - 1) >> 1], sorted[sorted.length >> 1]];
  return Math.max(low, 0) + Math.min(high, 0);
}

export const blocksBehind = ({ others }: Readings): number => Math.max(0, byMost(others.map(({ blocks }) => blocks)));
export const clockAhead = ({ others }: Readings): number => byMost(others.map(({ seconds }) => seconds));

const gib = (bytes: number): string => `${(bytes / GIB).toFixed(1)} GiB`;

const RULES: Readonly<Record<Alert["kind"], (readings: Readings) => Iterable<string>>> = {
  *behind(readings) {
    const blocks = blocksBehind(readings);
    if (blocks > LIMITS.blocks) {
      yield `It is ${blocks} blocks behind the others. If the gap does not shrink, restart it, or restore it from a snapshot.`;
    } else if (readings.silence > LIMITS.silence) {
      yield `No block has come for ${duration(readings.silence)}. See who is missing: conun network status`;
    }
  },
  *disk({ disk, storage }) {
    if (disk !== undefined && disk.free < Math.min(LIMITS.free.share * disk.size, LIMITS.free.bytes)) {
      yield `Only ${gib(disk.free)} of its disk are free. Make room: with a full disk it makes no blocks.`;
    }
    if (storage !== undefined && storage.bytes > LIMITS.quota * storage.quotaBytes) {
      yield `Job data fills ${gib(storage.bytes)} of ${gib(storage.quotaBytes)}. Raise storage_gib in member.toml, and start it again.`;
    }
  },
  *clock(readings) {
    const ahead = clockAhead(readings);
    if (Math.abs(ahead) <= LIMITS.clock) return;
    yield `Its clock is ${duration(Math.abs(ahead))} ${ahead > 0 ? "ahead of" : "behind"} the others'. Synchronise it with NTP.`;
  },
  *peers({ members, missing }) {
    const spare = members - missing.length - quorumOf(members);
    if (missing.length === 0 || spare > 0) return;
    const state = spare < 0 ? `blocks need ${quorumOf(members)}` : "one more failure stops the chain";
    const names = missing.slice(0, 4).join(", ") + (missing.length > 4 ? " and more" : "");
    yield `${members - missing.length} of ${members} validators are connected, and ${state}. Start ${names}, or open the ports between you.`;
  },
  *crashes({ parts }) {
    for (const { name, crashes } of parts.filter(({ isShaky }) => isShaky)) {
      yield `Its ${name} crashed recently, ${count(crashes, "time")} since the start. Read the validator's log, and those in data/logs.`;
    }
  },
  *copies({ underCopied: { objects, seconds } }) {
    if (seconds <= LIMITS.underCopied) return;
    yield `Copies of ${count(objects, "object")} have been missing for ${duration(seconds)}. Check whether other validators are down, or their storage is full.`;
  },
  *protocol({ others }) {
    const mismatch = others.find((other) => other.mismatch !== undefined)?.mismatch;
    if (mismatch !== undefined) yield `${mismatch} Until then, they keep no copies of each other's job data.`;
  },
};

export const alertsOf = (readings: Readings): Alert[] =>
  ALERT_KINDS.flatMap((kind) => Array.from(RULES[kind](readings), (text) => ({ kind, text })));
