import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { href } from "../../browser/place.ts";
import { shortHex } from "../../core/format.ts";
import { isJobId } from "../../core/job.ts";
import type { PageParameters } from "../../core/match.ts";
import { MISSING, useJob } from "../../data/job.ts";
import { now } from "../../data/now.ts";
import { Answer, Empty, Loading } from "../../parts/answer.tsx";
import { Page } from "../../parts/page.tsx";
import { jobWords as t } from "../../text/job.ts";
import { JobBody } from "./body.tsx";
import "./job.css";

/** Seconds that a job may take to appear after it was posted. */
const PATIENCE = 45;

/** A job that fills before one's eyes. */
export default function JobPage({ of: { id = "" } }: { readonly of: PageParameters }): JSX.Element {
  const isId = isJobId(id);
  const job = useJob(isId ? id.toLowerCase() : undefined);
  const { data } = job.known.value;
  if (!isId) return <Nowhere title={t.noJob} hint={t.noJobHint} />;
  if (data === MISSING) return <Missing />;
  if (data !== undefined) return <Answer of={job}>{() => <JobBody job={data} reload={job.reload} />}</Answer>;
  return (
    <Page title={t.unnamed(shortHex(id))}>
      <Answer of={job} lines={8}>
        {() => null}
      </Answer>
    </Page>
  );
}

/** It may have been posted just now: it is looked for again and again, and the page says so. */
function Missing(): JSX.Element {
  const since = useRef(now.value);
  if (now.value - since.current >= PATIENCE) return <Nowhere title={t.missingLong} hint={t.missingLongHint} />;
  return (
    <Page title={t.missing} lead={t.missingHint}>
      <Loading lines={6} />
    </Page>
  );
}

function Nowhere({ title, hint }: { readonly title: string; readonly hint: string }): JSX.Element {
  return (
    <Page title={title}>
      <Empty>
        <p>{hint}</p>
        <a class="button" href={href("/jobs")}>
          {t.allJobs}
        </a>
      </Empty>
    </Page>
  );
}
