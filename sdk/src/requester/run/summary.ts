import type { Client } from "../../client/client.ts";
import { sum } from "../../protocol/amounts.ts";
import { countAudits } from "../../protocol/audit-counts.ts";
import type { Address } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import { withChecks } from "../children/bill.ts";
import { countForgeries } from "../loop/challenges.ts";
import { costOf } from "../settle/cost-so-far.ts";
import { assuranceOf, assuranceOfSegments } from "../verify/assurance.ts";
import { weakestOf } from "../verify/tally.ts";
import type { JobOutcome } from "./job-run.ts";
import type { RunSummary } from "./types.ts";

/** Adds up the outcomes of a job and its retries. @param steps Of all delivered results. */
export async function summarise(
  client: Client,
  outcomes: readonly JobOutcome[],
  { steps, dishonest, signal }: { steps: number; dishonest: Iterable<Address>; signal: AbortSignal | undefined },
): Promise<Omit<RunSummary, "results" | "failed" | "lastJob" | "guarantee">> {
  const total = (of: (outcome: JobOutcome) => number | undefined): number =>
    outcomes.reduce((all, outcome) => all + (of(outcome) ?? 0), 0);
  const states = outcomes.flatMap((outcome) => outcome.states);
  const bought = outcomes.flatMap(({ children }) => [...children.checks, ...children.trials]);
  const offMarket = outcomes.flatMap((outcome) => outcome.offMarket ?? []);
  const bills = outcomes.flatMap(({ settled, children }) => (settled ? withChecks(settled, children) : []));
  const timedSteps = total(({ checks }) => Number(checks?.timed?.steps ?? 0n));
  const secondsPerStep = total(({ checks }) => checks?.timed?.seconds) / timedSteps;
  const segments = {
    total: total(({ checks }) => checks?.segments?.total),
    confirmed: total(({ checks }) => checks?.segments?.confirmed),
  };
  const depths = outcomes.flatMap(({ checks, repostDepths }) => [checks?.depth, ...repostDepths.values()]);
  const known = depths.filter((depth) => depth !== undefined);
  const depth = total(({ checks }) => checks?.results) === 0 || known.length === 0 ? undefined : weakestOf(known);
  const costs = await Promise.all([...states, ...bought].map((state) => costOf(client, state, signal)));
  return {
    assurance: segments.total > 0 ? assuranceOfSegments(segments) : assuranceOf(depth),
    audits: countAudits(states),
    verdicts: outcomes.flatMap(({ verdicts }) => verdicts),
    workers: new Set([...states.flatMap(revealers), ...offMarket.flatMap(({ machines }) => [...machines])]).size,
    localSeconds: timedSteps === 0 ? undefined : steps * secondsPerStep,
    checked: {
      recomputed: total(({ checks }) => checks?.recomputed),
      corrected: total(({ checks }) => checks?.corrected),
      unchecked: total(({ checks }) => checks?.unchecked),
      ...(segments.total > 0 && { segments }),
      liars: [...dishonest],
    },
    bought: total(({ checks }) => checks?.bought),
    forgeries: countForgeries(
      outcomes.flatMap(({ wrong }) => wrong),
      [...states, ...bought],
    ),
    cost: sum([...costs, ...offMarket.map(({ cost }) => cost)]),
    settled:
      bills[0] === undefined || bills.length < outcomes.length
        ? undefined
        : {
            ...bills[0],
            spent: sum(bills.map(({ spent }) => spent)),
            refunded: sum(bills.map(({ refunded }) => refunded)),
          },
    unfinished: total(({ unfinished }) => unfinished),
    windowEnd: Math.max(...outcomes.map(({ windowEnd = 0 }) => windowEnd)) || undefined,
  };
}

function revealers({ batches }: JobState): Address[] {
  return [...batches.values()].flatMap(({ assignments }) =>
    assignments.flatMap(({ resultRoot, operator }) => (resultRoot === undefined ? [] : [operator])),
  );
}
