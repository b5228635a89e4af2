import type { JobView } from "@conun/sdk/history";
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { NO_FINDINGS } from "../../../core/findings.ts";
import { countTasks, situationOf, statesOf } from "../../../core/job.ts";
import { isReady } from "../../../core/ready.ts";
import type { Suspects } from "../../../core/suspects.ts";
import { MISSING, useJob } from "../../../data/job.ts";
import { chainTime } from "../../../data/now.ts";
import { Results } from "../results.tsx";

const NO_SUSPECTS: Suspects = { owners: [], batches: new Set(), tasks: new Set() };

type Open = (task: number) => void;

function Known({ job, open }: { readonly job: JobView; readonly open: Open }): JSX.Element | null {
  const states = useMemo(() => statesOf(job, chainTime()), [job]);
  if (!states.some(isReady)) return null;
  const situation = situationOf(countTasks(job, states));
  return (
    <Results {...{ job, states, situation, open }} findings={NO_FINDINGS} suspects={NO_SUSPECTS} canRecompute={false} />
  );
}

/** The results of a public job, as its machines have submitted them. */
export function LabResults({ id, open }: { readonly id: string; readonly open: Open }): JSX.Element | null {
  const job = useJob(id).known.value.data;
  return job === undefined || job === MISSING ? null : <Known job={job} open={open} />;
}
