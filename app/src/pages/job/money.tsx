import type { JobView } from "@conun/sdk/history";
import { timedHourPrice } from "@conun/sdk/internal/pools";
import type { JSX } from "preact";
import { toNumber } from "../../core/format.ts";
import { freeOf, isFinished, type Situation } from "../../core/job.ts";
import { useMetering } from "../../data/job-metering.ts";
import { Con } from "../../parts/amount.tsx";
import { Section } from "../../parts/page.tsx";
import { PriceWorth } from "../../parts/worth.tsx";
import { jobWords as t } from "../../text/job.ts";

/** A job's money as one bar: what was paid, what is held, what is free, what went back. */
export function Money({ job, situation }: { readonly job: JobView; readonly situation: Situation }): JSX.Element {
  const { budget } = job;
  const metering = useMetering(job);
  const price = metering?.isContainer
    ? { taskHour: timedHourPrice(job.stepPrice, metering.stepsPerSecond) }
    : metering && { stepPrice: job.stepPrice };
  const parts = [
    ["spent", t.spent, budget.spent],
    ["reserved", t.reserved, budget.reserved],
    ["free", job.isClosed || isFinished(situation) ? t.toCome : t.free, freeOf(budget)],
    ["back", t.back, budget.refunded],
  ] as const;
  const shown = parts.filter(([, , wei]) => wei > 0n);
  return (
    <Section title={t.budget}>
      <div class="money-bar" aria-hidden="true">
        {shown.map(([kind, , wei]) => (
          <span key={kind} class={kind} style={{ flexGrow: toNumber(wei) / toNumber(budget.funded) }} />
        ))}
      </div>
      <ul class="money-parts">
        {shown.map(([kind, name, wei]) => (
          <li key={kind}>
            <i class={kind} aria-hidden="true" />
            <Con wei={wei} bare={kind !== "spent"} /> {name}
          </li>
        ))}
      </ul>
      <PriceWorth {...price} spent={budget.spent} />
    </Section>
  );
}
