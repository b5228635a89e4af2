import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { Output } from "../../core/outputs.ts";
import { Trouble } from "../../parts/answer.tsx";
import { brief, Glance } from "../../parts/glance.tsx";
import { checkWords as t } from "../../text/check.ts";
import { ObjectTo } from "../objection/object.tsx";
import { type Asked, type Checking, check } from "./check.ts";
import "./check.css";
import { Hashes } from "./hashes.tsx";
import { Steps } from "./steps.tsx";

/** What the task was about, so that it was not computed for nothing. */
function About({ of }: { readonly of: Output }): JSX.Element {
  const { asked } = of;
  return (
    <dl class="check-answer">
      {asked === undefined ? null : (
        <div>
          <dt>{t.asked}</dt>
          <dd>{brief(asked)}</dd>
        </div>
      )}
      <div>
        <dt>{t.answered}</dt>
        <dd>
          <Glance of={of} />
        </dd>
      </div>
    </dl>
  );
}

export interface RunProps {
  readonly asked: Asked;
  /** What follows when it is over. */
  readonly again: JSX.Element;
  readonly stop: () => void;
}

/** A result that is computed again, told and drawn as it goes. */
export function Run({ asked, again, stop }: RunProps): JSX.Element {
  const now = useSignal<Checking>({});
  const failure = useSignal<unknown>(undefined);
  useEffect(() => {
    const over = new AbortController();
    const tell = (checking: Checking): void => {
      now.value = checking;
    };
    check(asked, tell, over.signal).catch((error: unknown) => {
      if (!over.signal.aborted) failure.value = error;
    });
    return () => over.abort();
  }, [asked]);
  const { work, found, output, isSegment } = now.value;
  const right = isSegment ? t.rightSegment : t.right;
  const isOver = found !== undefined || failure.value !== undefined;
  return (
    <div class="check-run">
      <div class="check-drawn">
        <Steps asked={asked} now={now.value} />
        <Hashes said={work?.root} by={t.chain} here={found?.found} />
        {output === undefined || asked.isUnseen ? null : <About of={output} />}
      </div>
      {failure.value === undefined ? null : <Trouble error={failure.value} />}
      {found === undefined ? null : (
        <p class={found.isEqual ? "verdict right" : "verdict wrong"} role="status">
          {found.isEqual ? right : `${t.wrong} ${found.final ? t.wrongFinal : t.wrongOpen}`}
        </p>
      )}
      {found === undefined || found.isEqual || found.final ? null : <ObjectTo job={asked.jobId} found={found} />}
      {isOver ? (
        again
      ) : (
        <button type="button" class="button quiet small" onClick={stop}>
          {t.stop}
        </button>
      )}
    </div>
  );
}
