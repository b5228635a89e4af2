import type { JobReport, JobSummary, RetryRefusal } from "@conun/sdk/internal/status";
import { useSignal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { go } from "../../../browser/place.ts";
import { wholeNumber } from "../../../core/format.ts";
import { causesOf, rangesText, tasksToRetry } from "../../../core/lab-job.ts";
import type { ScheduledReport } from "../../../core/scheduled-job.ts";
import { jobHandle } from "../../../data/job-handle.ts";
import { retryTasks, stopJob } from "../../../data/lab-actions.ts";
import { readReport } from "../../../data/lab-jobs.ts";
import { stopScheduled } from "../../../data/scheduled-jobs.ts";
import { Trouble } from "../../../parts/answer.tsx";
import { common } from "../../../text/common.ts";
import { labJobWords as t } from "../../../text/lab-job.ts";
import { language } from "../../../text/language.ts";
import { ask, HEADING, type ModalProps } from "../../../wallet/modal.tsx";
import { Command } from "./summary.tsx";

const MOST_RANGES = 12;
const QUOTA_CODES = ["QUOTA_EXCEEDED", "BALANCE_TOO_LOW", "BUDGET_TOO_SMALL", "GAS_TOO_LOW"];
/** By trap: the flag that raises the limit. */
const FLAGS: Readonly<Record<string, string | undefined>> = {
  memoryLimit: "--memory MIB",
  timeLimit: "--seconds N",
  outputLimit: "--max-output MIB",
  processLimit: "--processes N",
  diskLimit: "--disk MIB",
};

interface ConfirmProps<T> extends ModalProps<T> {
  readonly title: string;
  readonly children: ComponentChildren;
  /** Left out if the dialog only explains. */
  readonly action?: { readonly label: string; readonly run: () => Promise<T> };
}

/** Stays open while its action runs, and shows why that has failed. */
function Confirm<T>({ title, children, action, answer, close }: ConfirmProps<T>): JSX.Element {
  const busy = useSignal(false);
  const failed = useSignal<unknown>(undefined);
  const start = (): void => {
    [busy.value, failed.value] = [true, undefined];
    action?.run().then(answer, (error: unknown) => {
      [busy.value, failed.value] = [false, error];
    });
  };
  return (
    <>
      <h2 id={HEADING}>{title}</h2>
      {children}
      {failed.value === undefined ? null : <Trouble error={failed.value} />}
      <div class="actions">
        <button type="button" class="button quiet" disabled={busy.value} onClick={close}>
          {action === undefined ? common.close : common.back}
        </button>
        {action === undefined ? null : (
          <button type="button" class="button" disabled={busy.value} onClick={start}>
            {action.label}
          </button>
        )}
        <span role="status">{busy.value ? t.sending : ""}</span>
      </div>
    </>
  );
}

/** @throws Closed unless the reader confirms. */
export function confirmStop(report: JobReport, isOwn: boolean): Promise<void> {
  // The dialog may have been open for a while, in which the job got checks or retries.
  const run = async (): Promise<void> =>
    stopJob((await readReport(report.jobs[0].jobId, new AbortController().signal)) ?? report);
  return ask<void>((modal) => (
    <Confirm {...modal} title={isOwn ? t.stopOwn : t.stopOthers(report.user)} action={{ label: t.stop, run }}>
      <p>{t.stopNote}</p>
      {report.isStream ? <p>{t.stopStream}</p> : null}
    </Confirm>
  ));
}

/** As {@link confirmStop}. */
export function confirmScheduledStop(job: JobSummary): Promise<void> {
  const action = { label: t.stop, run: () => stopScheduled(job) };
  return ask<void>((modal) => (
    <Confirm {...modal} title={job.isOwn ? t.stopOwn : t.stopOthers(job.user)} action={action}>
      <p>{t.stopScheduled}</p>
      {job.status === "open" ? <p>{t.stopStream}</p> : null}
    </Confirm>
  ));
}

/** Why a browser cannot retry a job, if it cannot. */
async function refusalOf({ isStream, isPrivate, jobs: [{ jobId, postedBlock }] }: JobReport) {
  if (isStream) return "stream";
  if (isPrivate) return "private";
  return (await (await jobHandle(jobId, postedBlock)).traits()).isDeterministic ? "webAssembly" : undefined;
}

function inQuotaWords(error: unknown): never {
  const isQuota = QUOTA_CODES.includes(Object(error).code);
  throw isQuota ? Object.assign(new Error(t.noQuota), { hint: t.noQuotaHint }) : error;
}

const retryCommand = (id: string): string => `conun job retry ${id.slice(0, 10)} --failed`;

function refuseRetry(id: string, refusal: RetryRefusal): Promise<void> {
  return ask<void>((modal) => (
    <Confirm {...modal} title={t.cannotRetry}>
      {refusal === "stream" || refusal === "expired" ? (
        <p>{t[`${refusal}Retry`]}</p>
      ) : (
        <Command text={t[`${refusal}Retry`]} command={retryCommand(id)} />
      )}
    </Confirm>
  ));
}

interface Retry {
  readonly tasks: readonly number[];
  readonly isRepeated?: boolean;
  /** @returns The new job's id. */
  submit(): Promise<string>;
}

async function askForRetry(id: string, report: Pick<JobReport, "runs">, retry: Retry): Promise<void> {
  const { tasks, isRepeated } = retry;
  const flags = causesOf(report).flatMap(([cause]) => FLAGS[cause] ?? []);
  const run = (): Promise<string> => retry.submit().catch(inQuotaWords);
  const posted = await ask<string>((modal) => (
    <Confirm
      {...modal}
      title={t.retryTitle(wholeNumber(tasks.length, language.value), tasks.length)}
      action={{ label: t.post, run }}
    >
      <p>{t.retryNote(rangesText(tasks, MOST_RANGES))}</p>
      {isRepeated ? <p class="notice stale">{t.retriedBefore}</p> : null}
      <Command text={flags.length > 0 ? t.sameLimits : t.intoFolder} command={[retryCommand(id), ...flags].join(" ")} />
    </Confirm>
  ));
  go(`/job/${posted}`);
}

/** Posts the retry, and opens its page. @throws Closed unless the reader confirms. */
export async function confirmRetry(report: JobReport): Promise<void> {
  const [{ jobId }] = report.jobs;
  const refusal = await refusalOf(report);
  if (refusal !== undefined) return refuseRetry(jobId, refusal);
  const tasks = tasksToRetry(report);
  const isRepeated = report.children.some(({ role }) => role === "retry");
  return askForRetry(jobId, report, { tasks, isRepeated, submit: () => retryTasks(report, tasks) });
}

/** As {@link confirmRetry}. */
export async function confirmScheduledRetry(report: ScheduledReport): Promise<void> {
  const { scheduled: job } = report;
  const retry = await (await import("../../../data/scheduled-payloads.ts")).prepareRetry(job);
  return typeof retry === "string" ? refuseRetry(job.name, retry) : askForRetry(job.name, report, retry);
}
