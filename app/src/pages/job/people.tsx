import type { JobView } from "@conun/sdk/history";
import type { JobDispute } from "@conun/sdk/internal";
import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import type { CellState } from "../../core/cells.ts";
import { numberOf, wholeNumber } from "../../core/format.ts";
import { helpersOf, tasksOf } from "../../core/job.ts";
import { Account } from "../../parts/account.tsx";
import { Con } from "../../parts/amount.tsx";
import { Cell } from "../../parts/cells.tsx";
import { Section } from "../../parts/page.tsx";
import { When } from "../../parts/time.tsx";
import { jobWords as t } from "../../text/job.ts";
import { language } from "../../text/language.ts";

const MOST_SHOWN = 20;

/** Who computed the job, and what they got for it. */
export function Helpers({ job, isOver }: { readonly job: JobView; readonly isOver: boolean }): JSX.Element | null {
  const helpers = helpersOf(job);
  if (helpers.length === 0 && isOver) return null;
  return (
    <Section title={t.helpers}>
      {helpers.length === 0 ? (
        <p class="note">{t.noHelpers}</p>
      ) : (
        <table class="table">
          <thead>
            <tr>
              <th scope="col">{t.computer}</th>
              <th scope="col" class="figure">
                {t.share}
              </th>
              <th scope="col" class="figure">
                {t.earned}
              </th>
            </tr>
          </thead>
          <tbody>
            {helpers.slice(0, MOST_SHOWN).map(({ owner, batches, earned, wrong }) => (
              <tr key={owner}>
                <td data-name={t.computer}>
                  <Account address={owner} />
                </td>
                <td data-name={t.share} class="figure">
                  {wholeNumber(batches, language.value)}
                  {wrong === 0 ? null : <small> {t.wrongOnes(wrong)}</small>}
                </td>
                <td data-name={t.earned} class="figure">
                  <Con wei={earned} bare />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </Section>
  );
}

function endOf({ isOpen, wasRight }: JobDispute): string {
  if (isOpen) return t.disputeOpen;
  if (wasRight === undefined) return t.disputeNothing;
  return wasRight ? t.disputeRight : t.disputeWrong;
}

function signOf({ isOpen, wasRight }: JobDispute): CellState {
  if (isOpen) return "shown";
  return wasRight === true ? "wrong" : "done";
}

/** Doubts about results of the job, and what came of them; nothing where there were none. */
export function Disputes({ job }: { readonly job: JobView }): JSX.Element | null {
  if (job.disputes.length === 0) return null;
  return (
    <Section title={t.disputes}>
      <ul class="doubts">
        {job.disputes.map((dispute) => {
          const [from, to] = tasksOf(job, dispute.batch);
          return (
            <li key={dispute.id}>
              <Cell state={signOf(dispute)} />{" "}
              <a href={href(`/dispute/${dispute.id}`)}>{t.about(numberOf(from), numberOf(to - 1))}</a>: {endOf(dispute)}{" "}
              <small>
                <When time={dispute.time} />
              </small>
            </li>
          );
        })}
      </ul>
    </Section>
  );
}
