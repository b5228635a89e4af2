import type { JobRow } from "@conun/sdk/internal";
import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { percent, shortHex, wholeNumber } from "../../core/format.ts";
import { Con } from "../../parts/amount.tsx";
import { ListedGuarantee } from "../../parts/guarantee.tsx";
import { Section } from "../../parts/page.tsx";
import { When } from "../../parts/time.tsx";
import { accountWords as t } from "../../text/account.ts";
import { language } from "../../text/language.ts";

const SHOWN = 10;

/** The newest jobs of an account, each with how far it is. */
export function Jobs({ jobs }: { readonly jobs: readonly JobRow[] }): JSX.Element {
  const note = jobs.length > SHOWN ? t.jobsMore(wholeNumber(SHOWN, language.value)) : undefined;
  return (
    <Section title={t.jobs} note={note}>
      <ul class="posted">
        {jobs.slice(0, SHOWN).map((job) => {
          const { id, name, postedAt, batches, settled, refunded, spent } = job;
          const ended = settled + refunded;
          const share = t.done(percent(ended / batches, language.value));
          return (
            <li key={id}>
              <div>
                <a href={href(`/job/${id}`)}>{name ?? t.jobUnnamed(shortHex(id))}</a>{" "}
                <small>
                  <ListedGuarantee job={job} />
                </small>
              </div>
              <progress value={ended} max={batches} aria-label={share} title={share} />
              <Con wei={spent} bare />
              <When time={postedAt} />
            </li>
          );
        })}
      </ul>
    </Section>
  );
}
