import type { JobReport } from "@conun/sdk/internal/status";
import type { JSX } from "preact";
import type { Standing } from "../../../core/lab-job.ts";
import { useViewer } from "../../../data/lab-jobs.ts";
import { labJobWords as t } from "../../../text/lab-job.ts";
import { Act } from "../../../wallet/act.tsx";

interface ActionsProps {
  readonly report: JobReport;
  readonly standing: Standing;
  readonly reload: () => void;
}

const dialogs = () => import("./dialogs.tsx");

/** A job's user can stop and retry it. The administrator can stop anybody's. */
export function Actions({ report, standing, reload }: ActionsProps): JSX.Element | null {
  const viewer = useViewer();
  // Another site could lay its own page over the buttons.
  if (window.top !== window) return null;
  const { user, tally, role, isStopped, children } = report;
  const isOwn = viewer?.name === user;
  const isActive = standing === "running" || standing === "waiting" || standing === "open";
  const hasActiveChild = children.some((child) => child.isActive);
  const canStop = (isOwn || viewer?.isAdministrator === true) && ((isActive && !isStopped) || hasActiveChild);
  const hasEnded = standing === "failed" || standing === "stopped" || (standing === "finished" && report.isPrivate);
  const isRetried = children.some((child) => child.isActive && child.role === "retry");
  const canRetry = isOwn && hasEnded && !isRetried && (role === undefined || role === "retry");
  const stop = async (): Promise<void> => (await dialogs()).confirmStop(report, isOwn);
  const retry = async (): Promise<void> => (await dialogs()).confirmRetry(report);
  return (
    <>
      {canStop ? <Act kind="button quiet small" label={t.stop} run={stop} done={reload} /> : null}
      {canRetry ? (
        <Act kind="button small" label={tally.unrun > 0 ? t.retryRest : t.retry} run={retry} done={reload} />
      ) : null}
    </>
  );
}
