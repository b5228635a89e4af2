import type { JobView } from "@conun/sdk/history";
import type { JSX } from "preact";
import { jobHandle } from "../../data/job-handle.ts";
import { useQuery } from "../../data/query.ts";
import { Copy } from "../../parts/copy.tsx";
import { When } from "../../parts/time.tsx";
import { guaranteeWords } from "../../text/guarantee.ts";
import { jobWords as t } from "../../text/job.ts";

function judgeOf({ isProvable, replicas }: JobView): string {
  if (isProvable) return t.byProofs;
  return replicas > 1 ? t.byVotes(replicas) : t.byTrust;
}

/** What only few want to know. */
export function Details({ job, isTrusted }: { readonly job: JobView; readonly isTrusted: boolean }): JSX.Element {
  const handle = useQuery(`spec ${job.id}`, async () => (await jobHandle(job.id, job.postedBlock)).spec.programId);
  const program = handle.known.value.data;
  const manifest = useQuery(`manifest ${job.id}`, async (signal) => {
    return (await jobHandle(job.id, job.postedBlock)).manifest({ signal });
  });
  const seed = manifest.known.value.data?.seed;
  return (
    <details class="job-details">
      <summary>{t.details}</summary>
      <dl>
        <dt>{t.judge}</dt>
        <dd>{isTrusted ? guaranteeWords.trusted : judgeOf(job)}</dd>
        <dt>{t.until}</dt>
        <dd>
          <When time={job.deadline} />
        </dd>
        <dt>{t.id}</dt>
        <dd>
          <code>{job.id}</code> <Copy text={job.id} />
        </dd>
        {program === undefined ? null : (
          <>
            <dt>{t.program}</dt>
            <dd>
              <code>{program}</code> <Copy text={program} />
            </dd>
          </>
        )}
        {seed === undefined ? null : (
          <>
            <dt>{t.seed}</dt>
            <dd>
              <code>{seed}</code> <Copy text={seed} />
            </dd>
          </>
        )}
      </dl>
    </details>
  );
}
