import type { JobView } from "@conun/sdk/history";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { wholeNumber } from "../../core/format.ts";
import type { Ready } from "../../core/ready.ts";
import { Trouble } from "../../parts/answer.tsx";
import { save } from "../../parts/save.ts";
import { jobWords as t } from "../../text/job.ts";
import { language } from "../../text/language.ts";

type Step =
  | { readonly name: "idle"; readonly missing: number }
  | { readonly name: "packing"; readonly done: number; readonly all: number }
  | { readonly name: "failed"; readonly error: unknown };

/** As many digits of the id as the folder has that `conun job get` makes. */
const NAME_DIGITS = 8;

/** All results that are there, in one archive that is packed while they come. */
export function DownloadAll({ job, ready }: { readonly job: JobView; readonly ready: Ready }): JSX.Element {
  const step = useSignal<Step>({ name: "idle", missing: 0 });
  const running = useRef<AbortController | undefined>(undefined);
  useEffect(() => () => running.current?.abort(), []);
  const start = async (): Promise<void> => {
    const { batches } = ready;
    const over = new AbortController();
    running.current = over;
    step.value = { name: "packing", done: 0, all: batches.length };
    try {
      const { packResults } = await import("../../data/job-zip.ts");
      const missing = await packResults(job, batches, {
        signal: over.signal,
        take: (parts, number) =>
          save(parts, `conun-${job.id.slice(2, 2 + NAME_DIGITS)}${number === 1 ? "" : `-${number}`}.zip`),
        onProgress: (done) => {
          step.value = { name: "packing", done, all: batches.length };
        },
      });
      step.value = { name: "idle", missing: missing * job.batchSize };
    } catch (error) {
      step.value = over.signal.aborted ? { name: "idle", missing: 0 } : { name: "failed", error };
    }
  };
  const now = step.value;
  if (now.name === "failed") return <Trouble error={now.error} retry={() => void start()} />;
  if (now.name === "idle") {
    return (
      <div>
        {now.missing === 0 ? null : <small role="status">{t.someMissing(now.missing)} </small>}
        <button type="button" class="button quiet small" onClick={() => void start()}>
          {t.downloadAll}
        </button>
      </div>
    );
  }
  const text = (n: number): string => wholeNumber(n * job.batchSize, language.value);
  return (
    <div role="status">
      <progress value={now.done} max={now.all} aria-label={t.downloadAll} />{" "}
      <small>{t.packing(text(now.done), text(now.all))}</small>{" "}
      <button type="button" class="plain" onClick={() => running.current?.abort()}>
        {t.stop}
      </button>
    </div>
  );
}
