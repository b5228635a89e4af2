import type { JobRow } from "@conun/sdk/internal";
import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { shortHex, wholeNumber } from "../../core/format.ts";
import { fewCells } from "../../core/jobs.ts";
import { now } from "../../data/now.ts";
import { Account } from "../../parts/account.tsx";
import { Con } from "../../parts/amount.tsx";
import { ListedGuarantee } from "../../parts/guarantee.tsx";
import { When } from "../../parts/time.tsx";
import { jobsWords as t } from "../../text/jobs.ts";
import { language } from "../../text/language.ts";

/** A job in a few cells, with what they say as text. */
function Few({ job }: { readonly job: JobRow }): JSX.Element {
  const text = (n: number): string => wholeNumber(n, language.value);
  return (
    <>
      <span class="few" aria-hidden="true">
        {fewCells(job, now.value).map((state, at) => (
          <i key={at} class={state} />
        ))}
      </span>
      <small>
        {t.tasks(text(job.tasks))} · {t.accepted(text(job.settled), text(job.batches))}
      </small>
    </>
  );
}

/** A row of the list; one that is still on its way keeps its place. */
export function Row({ job, at }: { readonly job: JobRow | undefined; readonly at: number }): JSX.Element {
  if (job === undefined) {
    return (
      <tr data-row aria-rowindex={at + 2}>
        <td colSpan={4}>
          <small>{t.coming}</small>
        </td>
      </tr>
    );
  }
  return (
    <tr data-row aria-rowindex={at + 2}>
      <td>
        <a class="name" href={href(`/job/${job.id}`)}>
          {job.name || t.unnamed(shortHex(job.id))}
        </a>
        <small>
          <Account address={job.requester} /> <ListedGuarantee job={job} />
        </small>
      </td>
      <td>
        <Few job={job} />
      </td>
      <td class="figure">
        <Con wei={job.spent} bare />
      </td>
      <td class="figure">
        <When time={job.postedAt} />
      </td>
    </tr>
  );
}
