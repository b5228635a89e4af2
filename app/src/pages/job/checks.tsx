import type { JobView } from "@conun/sdk/history";
import { assuranceOf } from "@conun/sdk/internal/status";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { countWrong, type Fates, type Findings, isChecked, type Lie, uncorrectedOf } from "../../core/findings.ts";
import { percent, wholeNumber } from "../../core/format.ts";
import { isObjectedTo } from "../../core/objection.ts";
import { objections } from "../../data/objections.ts";
import type { Found as FoundTask } from "../../features/objection/object.tsx";
import { Account } from "../../parts/account.tsx";
import { Trouble } from "../../parts/answer.tsx";
import { findingWords as t } from "../../text/findings.ts";
import { language } from "../../text/language.ts";
import { Act } from "../../wallet/act.tsx";
import type { Checks } from "./job-findings.ts";

const number = (n: number): string => wholeNumber(n, language.value);

/** Milliseconds between two attempts to challenge what is left. */
const AGAIN_MS = 2_000;

const foundIn = (lies: readonly Lie[]): readonly FoundTask[] =>
  lies.flatMap(({ batch, root, tasks: [task] }) => (task === undefined ? [] : [{ task, batch, root, isEqual: false }]));

async function objectTo(job: string, lies: readonly Lie[]): Promise<void> {
  const { object } = await import("../../features/objection/object.tsx");
  await object(job, foundIn(lies));
}

/** Challenges lies without a click where the page can. Whatever fails is tried again, and the button stays meanwhile. */
function useUnaskedChallenges(job: JobView, lies: readonly Lie[]): void {
  const latest = useRef({ job, lies });
  latest.current = { job, lies };
  useEffect(() => {
    let isMounted = true;
    const attempt = async (): Promise<void> => {
      const { challengeUnasked } = await import("../../features/objection/unasked.ts");
      await challengeUnasked(latest.current.job, foundIn(latest.current.lies));
    };
    const repeat = async (): Promise<void> => {
      while (isMounted && job.isProvable) {
        if (latest.current.lies.length > 0) await attempt().catch(() => undefined);
        await new Promise((resolve) => setTimeout(resolve, AGAIN_MS));
      }
    };
    void repeat();
    return () => {
      isMounted = false;
    };
  }, [job.id]);
}

interface ChecksProps {
  readonly job: JobView;
  readonly checks: Checks;
  readonly fates: Fates;
}

/** Wrong results that were found here: whose they are, what has become of them, and what can be done. */
function Found({ job, checks: { findings }, fates: { open, paid, gone } }: ChecksProps): JSX.Element {
  const wrong = findings.corrected.size + uncorrectedOf(findings).size;
  const liars = [...new Set(findings.lies.map(({ owner }) => owner))];
  const left = open.filter((lie) => !objections.value.some((one) => isObjectedTo(one, job.id, lie)));
  useUnaskedChallenges(job, left);
  const areGone = open.length + paid.length === 0 && gone.length > 0;
  return (
    <div class={areGone ? "notice stale" : "notice trouble"}>
      <p role="alert">
        <strong>{t.found(wrong, number(wrong))}</strong> {areGone ? null : t.corrected}
      </p>
      {liars.length === 0 ? null : (
        <p>
          {t.liars} {liars.flatMap((owner) => [<Account key={owner} address={owner} />, " "])}
        </p>
      )}
      <p>
        {gone.length === 0 ? null : `${t.gone(number(countWrong(gone)))} `}
        {paid.length === 0 ? null : `${t.paid(number(countWrong(paid)))} `}
        {left.length === 0 ? null : job.isProvable ? t.open(number(countWrong(left))) : t.byVotes}
      </p>
      {left.length === 0 || !job.isProvable ? null : (
        <Act label={t.object(countWrong(left), number(countWrong(left)))} run={() => objectTo(job.id, left)} />
      )}
    </div>
  );
}

/** What the checks rule out once they are all made, and what became of the audits. */
function conclusionOf(findings: Findings): string {
  const { progress, audits } = findings;
  const { results, depth, segments } = progress;
  if (results === 0 || !isChecked(findings)) return "";
  const audited = audits && audits.drawn > 0 ? t.audits(number(audits.answered), number(audits.drawn)) : "";
  if (segments) return `${segments.confirmed === segments.total ? t.allConfirmed : t.noneRuledOut} ${audited}`;
  const { errorRate, confidence, isTargeted, uncheckedWorkers } = assuranceOf(depth);
  if (errorRate === 0 || errorRate === 1) return `${errorRate === 0 ? t.allChecked : t.noneRuledOut} ${audited}`;
  const [sure, rate] = [percent(confidence, language.value, 4), percent(errorRate, language.value, 4)];
  const except = uncheckedWorkers === 0 ? "" : t.uncheckedWorkers(number(uncheckedWorkers));
  return `${(isTargeted ? t.ruledOut : t.ruledOutAtRandom)(sure, rate)} ${except} ${audited}`;
}

/** What this browser has computed again of a job, and what came of that. */
export function ChecksPart(props: ChecksProps): JSX.Element {
  const { findings, isRunning, trouble, start, stop } = props.checks;
  const { results, recomputed, unchecked, segments } = findings.progress;
  const hasFound = findings.corrected.size + findings.lies.length > 0;
  const sentence = (): string => {
    if (results === 0) return isRunning ? t.waiting : t.offer;
    const done = segments
      ? t.segments(number(segments.confirmed), number(segments.total), number(recomputed))
      : t.computed(number(recomputed), number(props.job.tasks));
    if (unchecked > 0) return `${done} ${t.unchecked(number(unchecked))}`;
    if (!isChecked(findings)) return `${done} ${t.pending}`;
    return hasFound ? done : `${done} ${t.sound}`;
  };
  return (
    <div class="job-checks">
      <p class="note">
        {sentence()} {conclusionOf(findings)}{" "}
        {findings.isOver && !isRunning ? null : (
          <button type="button" class="plain" onClick={isRunning ? stop : start}>
            {isRunning ? t.stop : t.start}
          </button>
        )}
      </p>
      {trouble === undefined ? null : <Trouble error={trouble} retry={start} />}
      {hasFound ? <Found {...props} /> : null}
    </div>
  );
}
