import type { JSX } from "preact";
import { jobsIn } from "../../core/status.ts";
import { useIsStopped, useStatus } from "../../data/status.ts";
import { Reasons } from "../../features/status/reasons.tsx";
import { statusWords as t } from "../../text/status.ts";

/** Why a job's tasks wait, as the machines of a closed network report it. */
export function Waiting({ id }: { readonly id: string }): JSX.Element {
  const status = useStatus().known.value.data;
  if (useIsStopped(id)) return <p class="notice stale">{t.stoppedJob}</p>;
  const job = status && jobsIn(status).find(({ jobId }) => jobId === id);
  return <Reasons of={job?.waitingFor ?? []} />;
}
