import type { JobView } from "@conun/sdk/history";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { href } from "../../browser/place.ts";
import { wholeNumber } from "../../core/format.ts";
import { common } from "../../text/common.ts";
import { language } from "../../text/language.ts";
import { repostWords as t } from "../../text/repost.ts";
import { account } from "../../wallet/account.ts";
import { Act } from "../../wallet/act.tsx";
import type { Checks } from "./job-findings.ts";

const number = (n: number): string => wholeNumber(n, language.value);

interface RepostProps {
  readonly job: JobView;
  readonly checks: Checks;
}

/** The button by which whoever posted a job has its tasks measured and posted again. */
function Offer({ job, checks: { findings, follow } }: RepostProps): JSX.Element {
  const measuring = useSignal<AbortController | undefined>(undefined);
  const refusal = useSignal<JSX.Element | undefined>(undefined);
  useEffect(() => () => measuring.peek()?.abort(), []);
  const run = async (): Promise<void> => {
    refusal.value = undefined;
    const { repost } = await import("./repost-act.tsx");
    const done = await repost(job, [...findings.cut], measuring);
    if (typeof done === "string") follow(done);
    else refusal.value = done;
  };
  return (
    <>
      <p>{t.offer}</p>
      <Act kind="button small" label={t.post} run={run} />
      {measuring.value === undefined ? null : (
        <p role="status">
          {t.measuring}{" "}
          <button type="button" class="plain" onClick={() => measuring.value?.abort()}>
            {common.cancel}
          </button>
        </p>
      )}
      {refusal.value}
    </>
  );
}

/** Tasks that ran out of steps: how many, and the job that runs them again or the offer to post it. */
export function RepostPart({ job, checks }: RepostProps): JSX.Element | null {
  const { cut, repost, reposted } = checks.findings;
  if (repost !== undefined) {
    const all = new Set([...cut, ...reposted.keys()]).size;
    return (
      <p class="note job-repost" role="status">
        {t.posted} {t.here(number(all - cut.size), number(all))} <a href={href(`/job/${repost}`)}>{t.see}</a>
      </p>
    );
  }
  if (cut.size === 0) return null;
  return (
    <div class="notice stale job-repost">
      <p>
        <strong>{t.cut(cut.size, number(cut.size))}</strong>
      </p>
      {account.value?.address.toLowerCase() === job.requester.toLowerCase() ? (
        <Offer job={job} checks={checks} />
      ) : null}
    </div>
  );
}
