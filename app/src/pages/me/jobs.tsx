import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { shortHex } from "../../core/format.ts";
import type { JobMoney } from "../../core/holdings.ts";
import { Con } from "../../parts/amount.tsx";
import { ListedGuarantee } from "../../parts/guarantee.tsx";
import { Section } from "../../parts/page.tsx";
import { meWords as t } from "../../text/me.ts";

/** Jobs that are being worked on, with the money in them. */
export function Jobs({ of }: { readonly of: readonly JobMoney[] }): JSX.Element {
  const running = of.filter(({ isOver, held }) => !isOver || held > 0n);
  return (
    <Section title={t.jobs}>
      {running.length === 0 ? (
        <p class="note">
          {t.noJobs} <a href={href("/new")}>{t.post}</a>
        </p>
      ) : (
        <ul class="due">
          {running.map((job) => (
            <li key={job.id}>
              <span class="due-name">
                <a href={href(`/job/${job.id}`)}>{job.name ?? <code>{shortHex(job.id)}</code>}</a>{" "}
                <small>
                  <ListedGuarantee job={job} />
                </small>
              </span>
              <span>
                <Con wei={job.held} bare /> {t.held}
              </span>
              <span class="due-act">
                {job.isOver ? null : (
                  <>
                    <Con wei={job.back} bare /> {t.left}
                  </>
                )}
              </span>
            </li>
          ))}
        </ul>
      )}
    </Section>
  );
}
