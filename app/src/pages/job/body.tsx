import type { JobView } from "@conun/sdk/history";
import type { JSX } from "preact";
import { useMemo, useRef } from "preact/hooks";
import { completedLies, failedOf, fatesOf, isChecked } from "../../core/findings.ts";
import { shortHex } from "../../core/format.ts";
import { countTasks, isFinished, isOver, situationOf, statesOf } from "../../core/job.ts";
import { suspectsOf } from "../../core/suspects.ts";
import { useGuarantee } from "../../data/job-guarantee.ts";
import { useJobName } from "../../data/job-name.ts";
import { seenFailures } from "../../data/job-results.ts";
import { matches } from "../../data/job-suspicions.ts";
import { now } from "../../data/now.ts";
import { Logs } from "../../features/status/logs.tsx";
import { Account } from "../../parts/account.tsx";
import { GuaranteeLabel } from "../../parts/guarantee.tsx";
import { Page, Section } from "../../parts/page.tsx";
import { When } from "../../parts/time.tsx";
import { jobWords as t } from "../../text/job.ts";
import { logWords } from "../../text/logs.ts";
import { ChecksPart } from "./checks.tsx";
import { useChosenTask } from "./chosen-task.ts";
import { Details } from "./details.tsx";
import { useChecks } from "./job-findings.ts";
import { Money } from "./money.tsx";
import { OwnerActions } from "./owner.tsx";
import { Disputes, Helpers } from "./people.tsx";
import { Progress } from "./progress.tsx";
import { RepostPart } from "./repost.tsx";
import { Results } from "./results.tsx";
import { SuspectsPart } from "./suspects.tsx";
import { TaskDialog } from "./task.tsx";
import { TimelinePart } from "./timeline.tsx";
import { TrustPart } from "./trust.tsx";

/** Letters of a name that stand above the page. */
const LONGEST_TITLE = 80;

export interface JobProps {
  readonly job: JobView;
  readonly reload: () => void;
}

/** The list of before where nothing in it has changed: what is drawn by it is not drawn again. */
function useSame<T>(list: readonly T[]): readonly T[] {
  const before = useRef(list);
  const isSame = list.length === before.current.length && list.every((one, at) => one === before.current[at]);
  if (!isSame) before.current = list;
  return before.current;
}

export function JobBody({ job, reload }: JobProps): JSX.Element {
  const over = isOver(job, now.value);
  const states = useSame(useMemo(() => statesOf(job, now.value), [job, over]));
  const situation = situationOf(countTasks(job, states));
  const guarantee = useGuarantee(job, job.postedBlock);
  const canRecompute = guarantee !== undefined && guarantee.kind !== "pool";
  const canRead = guarantee?.isPrivate === false;
  const checks = useChecks(job, canRecompute);
  const { findings } = checks;
  const fates = fatesOf(job, completedLies(job, findings));
  const standing = [...fates.open, ...fates.paid];
  const matched = matches.value.get(job.id);
  const suspects = useMemo(() => suspectsOf(job, states, findings, matched), [job, states, findings, matched]);
  const failures = failedOf(findings, seenFailures.value.get(job.id));
  const failed = { count: failures.size, isLeast: !isChecked(findings) };
  const name = useJobName(job) ?? t.unnamed(shortHex(job.id));
  const title = name.length > LONGEST_TITLE ? `${name.slice(0, LONGEST_TITLE)}…` : name;
  const { task, open, close } = useChosenTask(job.tasks);
  return (
    <Page
      title={title}
      lead={
        <span class="job-by">
          {t.postedBy} <Account address={job.requester} /> <When time={job.postedAt} />{" "}
          <GuaranteeLabel guarantee={guarantee} pool={job.pool} />
        </span>
      }
      actions={<OwnerActions job={job} states={states} reload={reload} />}
    >
      <Progress {...{ job, states, situation, suspects, failed, open }} lies={standing} isPending={checks.isPending} />
      <SuspectsPart suspects={suspects} checks={checks} />
      {canRecompute ? <ChecksPart job={job} checks={checks} fates={fates} /> : null}
      {guarantee?.kind === "pool" ? <TrustPart id={job.id} isPrivate={guarantee.isPrivate} /> : null}
      <RepostPart job={job} checks={checks} />
      {guarantee?.kind === "pool" ? (
        <Section title={logWords.logs}>
          <Logs id={job.id} />
        </Section>
      ) : null}
      <Money job={job} situation={situation} />
      {canRead ? <Results {...{ job, findings, suspects, states, situation, canRecompute, open }} /> : null}
      <TimelinePart job={job} open={open} />
      <div class="job-sides">
        <Helpers job={job} isOver={isFinished(situation)} />
        <Disputes job={job} />
      </div>
      <Details job={job} isTrusted={guarantee?.kind === "pool"} />
      {task === undefined ? null : (
        <TaskDialog
          job={job}
          findings={findings}
          lies={standing}
          suspects={suspects}
          states={states}
          task={task}
          canRead={canRead}
          canRecompute={canRecompute}
          hasLogs={guarantee?.kind === "pool"}
          open={open}
          close={close}
        />
      )}
    </Page>
  );
}
