import type { Happening } from "@conun/sdk/history";
import { fieldOf, keyOf } from "./event.ts";
import { sentenceKey } from "./variant.ts";

/** Events that belong together, told by one sentence. */
export interface Entry {
  /** The same while more is added to it. */
  readonly key: string;
  /** What the sentence tells of: all of one kind, the newest first. */
  readonly told: readonly [Happening, ...Happening[]];
  /** All events, those told of among them, the newest first. */
  readonly events: readonly Happening[];
}

/** What tells most about a transaction; of the last ones only if there is nothing else in it. */
const FIRST = [
  ...["JobPosted", "AssignmentRefuted", "PayWithheld", "AssignmentPaid", "BatchSettled", "ResultCommitted"],
  ...["ResultRevealed", "PayReleased", "PositionChallenged", "ProjectRegistered", "Bought", "JobClosed", "TermsSet"],
];
const LAST = [
  ...["MarketCapSet", "Penalised", "OwnershipTransferred", "CallExecuted", "FeeReceiverSet", "PrepaidChanged"],
  ...["DelegateVotesChanged", "Transfer", "DelegateChanged", "Approval", "CallSalt"],
];

function weight({ name }: Happening): number {
  const first = FIRST.indexOf(name);
  return first === -1 ? LAST.indexOf(name) + 1 : first - FIRST.length;
}

/** Seconds between events that may still be told together. */
const APART = 600;
/** Entries back that more can be added to: several computers work at the same time. */
const BACK = 12;

/** What has to be the same in events that one sentence tells of. */
const SHARED = ["jobId", "owner", "challenger", "defender", "from", "to", "beneficiary"];
const NEVER = new Set(["JobPosted", "JobFunded"]);

const topicOf = (event: Happening): string =>
  NEVER.has(event.name)
    ? keyOf(event)
    : [sentenceKey(event), ...SHARED.map((field) => String(fieldOf(event, field)).toLowerCase())].join(" ");

/**
 * Puts together what happened in one transaction, and transactions that say the same soon after each other: who earned
 * for a hundred parts of a job is told once.
 *
 * @param events The newest first.
 * @param canJoin Whether there is a sentence for several events like this one.
 */
export function grouped(events: readonly Happening[], canJoin: (event: Happening) => boolean): readonly Entry[] {
  const transactions = Map.groupBy(events, ({ transaction }) => transaction);
  const entries: (Entry & { readonly topic: string })[] = [];
  for (const all of transactions.values()) {
    const [main] = all.toSorted((a, b) => weight(a) - weight(b) || a.logIndex - b.logIndex);
    if (main === undefined) continue;
    const topic = canJoin(main) ? topicOf(main) : keyOf(main);
    const told = all.filter((event) => event === main || topicOf(event) === topic) as [Happening, ...Happening[]];
    const at = entries.findLastIndex(
      (entry, place) => entry.topic === topic && place >= entries.length - BACK && isSoon(entry, main),
    );
    const before = entries[at];
    if (before === undefined) entries.push({ key: keyOf(main), topic, told, events: all });
    else {
      const joined = { told: [...before.told, ...told] as typeof told, events: [...before.events, ...all] };
      // Named by its first event, so that it stays the same when newer ones join it.
      entries[at] = { topic, key: keyOf(main), ...joined };
    }
  }
  return entries;
}

const isSoon = ({ events }: Entry, { time }: Happening): boolean => (events.at(-1)?.time ?? 0) - time < APART;
