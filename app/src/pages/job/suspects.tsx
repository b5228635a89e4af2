import type { JSX } from "preact";
import { wholeNumber } from "../../core/format.ts";
import type { Suspects } from "../../core/suspects.ts";
import { Account } from "../../parts/account.tsx";
import { Cell } from "../../parts/cells.tsx";
import { cellWords } from "../../text/cells.ts";
import { findingWords as t } from "../../text/findings.ts";
import { language } from "../../text/language.ts";
import type { Checks } from "./job-findings.ts";

const MOST_NAMED = 10;

/** Stands beside a suspect result. */
export const SuspectMark = (): JSX.Element => (
  <span class="job-suspect">
    <Cell state="suspect" /> {cellWords.suspect}
  </span>
);

/** Warns of the results of refuted workers, and offers to recompute them. */
export function SuspectsPart({
  suspects: { tasks, owners },
  checks: { isRunning, start },
}: {
  readonly suspects: Suspects;
  readonly checks: Checks;
}): JSX.Element | null {
  if (tasks.size === 0) return null;
  const count = wholeNumber(tasks.size, language.value);
  return (
    <div class="notice trouble job-checks">
      <p>
        <strong>{t.suspect(tasks.size, count)}</strong> {t.suspectWhy}{" "}
        {owners.slice(0, MOST_NAMED).flatMap((owner) => [<Account key={owner} address={owner} />, " "])}
        {owners.length > MOST_NAMED ? "…" : null}
      </p>
      <p>{isRunning ? t.suspectRunning : t.suspectNext}</p>
      {isRunning ? null : (
        <button type="button" class="button" onClick={start}>
          {t.recomputeSuspects}
        </button>
      )}
    </div>
  );
}
