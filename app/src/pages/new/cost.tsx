import { type Estimate, expectedWindow } from "@conun/sdk";
import type { ComponentChildren, JSX } from "preact";
import { duration, percent, shortNumber, wholeNumber } from "../../core/format.ts";
import { isJudgedByVotes } from "../../core/new-terms.ts";
import { Con } from "../../parts/amount.tsx";
import { PriceWorth } from "../../parts/worth.tsx";
import { language } from "../../text/language.ts";
import { newWords as t } from "../../text/new.ts";
import type { Desk } from "./desk.ts";

interface Line {
  readonly name: string;
  readonly value: ComponentChildren;
  readonly note?: string;
}

/** Whole seconds beyond the first few: nobody plans by less. */
const lengthOf = (seconds: number): string => duration(seconds < 10 ? seconds : Math.round(seconds), language.value);

function timeLine({ measured, tasks, spec }: Estimate): readonly Line[] {
  if (measured === undefined) return [];
  const all = lengthOf(measured.seconds * tasks);
  const note = t.timeNote(lengthOf(expectedWindow({ spec, measured })));
  return [{ name: t.time, value: measured.cut ? t.atLeast(all) : all, note }];
}

/** How much harder than the first tasks others may be. */
function limitLine({ measured, tasks, spec }: Estimate): readonly Line[] {
  if (measured === undefined || measured.cut || measured.tasks >= tasks) return [];
  const times = Number((10n * spec.limits.steps) / measured.maxSteps) / 10;
  return [{ name: t.limit, value: t.limitValue(shortNumber(Math.floor(times), language.value)), note: t.limitNote }];
}

/** What the checks cost in CON. */
function auditsLine({ auditShare }: Estimate): readonly Line[] {
  if (auditShare === 0) return [];
  return [{ name: t.audits, value: t.auditsValue(percent(auditShare, language.value, 2)), note: t.auditsNote }];
}

/** What the checks cost in time. */
function checksLine({ checksPerWorker, auditShare, measured, tasks }: Estimate): readonly Line[] {
  if (checksPerWorker === undefined) return [];
  const value = tasks <= checksPerWorker ? t.allChecks : t.checksValue(wholeNumber(checksPerWorker, language.value));
  const seconds = (measured?.seconds ?? 0) * Math.min(tasks, checksPerWorker);
  return [{ name: t.checks, value, note: (auditShare === 0 ? t.checksNote : t.auditedChecksNote)(lengthOf(seconds)) }];
}

function judgeLine({ spec }: Estimate): Line {
  if (!isJudgedByVotes(spec)) return { name: t.judge, value: t.anyone, note: t.anyoneNote };
  if (spec.replicas === 1) return { name: t.judge, value: t.nobody, note: t.nobodyNote };
  return { name: t.judge, value: t.agree(wholeNumber(spec.replicas, language.value)), note: t.agreeNote };
}

/** Where gas or finality makes the job expensive or slow. */
function noticeLines({ notices = [] }: Estimate): readonly Line[] {
  return notices.flatMap((notice): Line | [] => {
    if (notice.kind === "gas") return { name: t.gas, value: `${Math.round(100 * notice.share)}%`, note: t.gasNote };
    if (notice.kind === "budget")
      return { name: t.fullBudget, value: <Con wei={notice.needed} />, note: t.fullBudgetNote };
    return notice.kind === "finality"
      ? { name: t.finality, value: lengthOf(notice.seconds), note: t.finalityNote }
      : [];
  });
}

/** What the job will cost, how long it takes, and who looks at its results. */
export function CostPart({ desk }: { readonly desk: Desk }): JSX.Element | null {
  const { estimate, state } = desk.trial.value;
  if (estimate === undefined || state === "failed") return null;
  const lines: readonly Line[] = [
    // Of tasks that did not end nobody knows what they take.
    ...(estimate.measured?.cut ? [] : [{ name: t.about, value: <Con wei={estimate.expected} /> }]),
    { name: t.most, value: <Con wei={estimate.spec.budget} />, note: t.mostNote },
    ...timeLine(estimate),
    ...noticeLines(estimate),
    ...limitLine(estimate),
    ...checksLine(estimate),
    ...auditsLine(estimate),
    judgeLine(estimate),
  ];
  return (
    <section aria-labelledby="new-cost" class={state === "done" ? "" : "older"}>
      <h2 id="new-cost">{t.cost}</h2>
      <dl class="costs">
        {lines.map(({ name, value, note }) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>
              {value}
              {note === undefined ? null : <small>{note}</small>}
            </dd>
          </div>
        ))}
      </dl>
      <PriceWorth
        stepPrice={estimate.spec.maxStepPrice}
        expected={estimate.measured?.cut ? undefined : estimate.expected}
        workersGas={estimate.price.workersGas}
      />
    </section>
  );
}
