import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { go, place } from "../../browser/place.ts";
import { isJobId } from "../../core/job.ts";
import { useNewest } from "../../data/lab-jobs.ts";
import { JobTable } from "../../features/status/job-table.tsx";
import { Answer } from "../../parts/answer.tsx";
import { Page } from "../../parts/page.tsx";
import { common } from "../../text/common.ts";
import { labJobWords as t } from "../../text/lab-job.ts";
import "./jobs.css";

const PER_PAGE = 20;

/** The jobs of a closed network, newest first. A task stream is one job, and checks and retries are on their job's page. */
export default function LabJobs(): JSX.Element {
  const text = place.value.query.get("name") ?? "";
  const count = useSignal(PER_PAGE);
  const query = useNewest(count.value, text);
  // The list stays while a longer one is read.
  const shown = useRef<readonly string[] | undefined>(undefined);
  const { data, error } = query.known.value;
  const ids = data ?? (error === undefined ? shown.current : undefined);
  shown.current = ids;
  const find = (event: SubmitEvent): void => {
    event.preventDefault();
    const name = String(new FormData(event.currentTarget as HTMLFormElement).get("name")).trim();
    count.value = PER_PAGE;
    if (isJobId(name)) go(`/job/${name}`);
    else go("/jobs", { name }, true);
  };
  const showMore = (): void => {
    count.value += PER_PAGE;
  };
  return (
    <Page title={common.jobs}>
      <form class="jobs-filter" onSubmit={find}>
        <input type="search" name="name" aria-label={t.find} placeholder={t.find} defaultValue={text} />
      </form>
      {ids !== undefined && error === undefined ? null : <Answer of={query}>{() => null}</Answer>}
      {ids?.length === 0 ? (
        <p class="note">
          {text === "" ? t.noJobs : t.noneFound}{" "}
          {text === "" ? <code>conun job map script.py inputs/ --native</code> : null}
        </p>
      ) : null}
      {ids?.length ? <JobTable ids={ids} /> : null}
      {data?.length === count.value ? (
        <button type="button" class="button quiet small" onClick={showMore}>
          {common.more}
        </button>
      ) : null}
    </Page>
  );
}
