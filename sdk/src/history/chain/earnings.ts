import { getCredit } from "../../client/actions/market/accounts.ts";
import type { Client } from "../../client/client.ts";
import { eventsNamed } from "../../client/events/logs.ts";
import { fromUnits } from "../../protocol/amounts.ts";
import type { MarketEvent, RegistryEvent } from "../../protocol/events.ts";
import { type AllotmentId, type JobId, sameAddress } from "../../protocol/primitives.ts";
import { firstBlockSince } from "../first-block.ts";
import type { HistoryOptions, PastEarnings, WorkSum } from "../questions.ts";
import { type Earner, earningsOf, NOTHING, plus } from "../sums.ts";
import { gather, type Read } from "./read.ts";
import { both, named } from "./wanted.ts";

interface Gathered {
  /** Of the operator, or of all operators of the owner, whatever became of them. */
  readonly allotments: readonly AllotmentId[];
  readonly jobs: Readonly<Record<JobId, WorkSum>>;
  readonly withdrawn: bigint;
  readonly earnedByOwner: bigint;
  /** Absent in cursors of releases. */
  readonly withheld?: bigint;
}

const ENDS = ["AssignmentPaid", "AssignmentRefuted", "AssignmentExpired", "AssignmentReleased"] as const;
const OF_WORK = [...ENDS, "PayWithheld", "PayReleased"] as const;
type Told = MarketEvent<(typeof OF_WORK)[number] | "Withdrawn"> | RegistryEvent<"OperatorAuthorised">;

/** Reads from events what somebody earned and lost. */
export async function readEarnings(
  client: Client,
  earner: Earner,
  options: HistoryOptions,
): Promise<Read<PastEarnings>> {
  const { owner, operator, from } = earner;
  const { signal } = options;
  const { market, block } = client.deployment;
  const whose = [[owner], operator && [operator]];
  const { value, ...read } = await gather<Gathered, Told>(
    client,
    {
      question: `earnings ${client.chainId} ${market} ${owner} ${operator ?? "all"} ${from ?? 0}`.toLowerCase(),
      ...(from === undefined ? {} : { first: (head) => firstBlockSince(client, from, head, signal) }),
      // An allotment may be older than the time that is asked for.
      start: async (first) => {
        const allotments: AllotmentId[] = [];
        const span = { fromBlock: block, toBlock: first - 1, signal };
        for await (const event of eventsNamed(client, "registry", ["OperatorAuthorised"], whose, span))
          allotments.push(event.allotmentId);
        return { allotments, jobs: {}, withdrawn: 0n, earnedByOwner: 0n };
      },
      wanted: ({ allotments }) =>
        both(
          both(
            named(client, "registry", ["OperatorAuthorised"], ...whose),
            named(client, "market", ["Withdrawn"], [owner]),
          ),
          // The third field by which these events are found is the owner or the allotment.
          named(client, "market", OF_WORK, undefined, undefined, [owner, ...allotments]),
        ),
      add: (before, events) => addAll(earner, before, events),
    },
    options,
  );
  const credit = await getCredit(client, { owner, block: read.place.number, signal });
  return { ...read, value: earningsOf(earner, value.jobs, { ...value, credit }) };
}

function addAll({ owner }: Earner, before: Gathered, events: readonly Told[]): Gathered {
  const jobs: Record<JobId, WorkSum> = { ...before.jobs };
  let { earnedByOwner, withdrawn, withheld = 0n } = before;
  const ours = new Set(before.allotments);
  for (const event of events) {
    if (event.name === "OperatorAuthorised") ours.add(event.allotmentId);
    else if (event.name === "Withdrawn") withdrawn += event.amount;
    else if (event.name === "PayWithheld") withheld += event.amount;
    else if (event.name === "PayReleased") withheld -= event.amount;
    else {
      if (event.name === "AssignmentPaid" && sameAddress(event.owner, owner)) earnedByOwner += event.earned;
      const sum = ours.has(event.allotmentId) ? sumOf(event) : undefined;
      if (sum !== undefined) jobs[event.jobId] = plus(jobs[event.jobId] ?? NOTHING, sum);
    }
  }
  return { allotments: [...ours], jobs, withdrawn, earnedByOwner, withheld };
}

/** What came of an assignment that ended; undefined if nothing did. */
function sumOf(event: MarketEvent<(typeof ENDS)[number]>): WorkSum | undefined {
  switch (event.name) {
    case "AssignmentPaid":
      return { ...NOTHING, batches: 1, earned: event.earned };
    case "AssignmentRefuted":
      return { ...NOTHING, refuted: 1, slashed: fromUnits(event.slashedUnits) };
    case "AssignmentExpired":
    case "AssignmentReleased":
      if (event.penaltyUnits === 0n) return undefined;
      return { ...NOTHING, late: 1, penalties: fromUnits(event.penaltyUnits) };
  }
}
