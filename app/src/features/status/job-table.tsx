import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { useReport } from "../../data/lab-jobs.ts";
import { Answer } from "../../parts/answer.tsx";
import { When } from "../../parts/time.tsx";
import { jobsWords as t } from "../../text/jobs.ts";
import { TaskProgress } from "./progress.tsx";
import { titleOf } from "./title.ts";
import "./job-table.css";

function Row({ id }: { readonly id: string }): JSX.Element {
  const query = useReport(id);
  const report = query.known.value.data;
  return (
    <li>
      <div>
        <a href={href(`/job/${id}`)}>{report ? titleOf(report) : t.coming}</a>
        <small>
          {report ? <bdi>{report.user} · </bdi> : null}
          <code>{id.slice(0, 10)}</code> · {report ? <When time={report.postedAt} /> : null}
        </small>
      </div>
      {report ? (
        <TaskProgress of={report} />
      ) : (
        <Answer of={query} lines={1}>
          {() => null}
        </Answer>
      )}
    </li>
  );
}

/** Jobs of a closed network, each with the outcomes of its tasks. */
export function JobTable({ ids }: { readonly ids: readonly string[] }): JSX.Element {
  return (
    <ul class="job-table">
      {ids.map((id) => (
        <Row key={id} id={id} />
      ))}
    </ul>
  );
}
