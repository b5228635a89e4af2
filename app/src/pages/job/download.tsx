import type { JobView } from "@conun/sdk/history";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { type Caveat, caveatsOf, suffixOf } from "../../core/caveats.ts";
import { type Findings, replacementsOf, uncorrectedOf } from "../../core/findings.ts";
import { wholeNumber } from "../../core/format.ts";
import { tasksOf } from "../../core/job.ts";
import type { Ready } from "../../core/ready.ts";
import type { Suspects } from "../../core/suspects.ts";
import type { Download } from "../../features/download/walk.ts";
import { Trouble } from "../../parts/answer.tsx";
import { save } from "../../parts/save.ts";
import { downloadWords as t } from "../../text/download.ts";
import { language } from "../../text/language.ts";

type Format = "png" | "csv" | "zip";

/** Figures count results. */
type Step =
  | { readonly name: "idle"; readonly missing: number; readonly error?: unknown }
  | { readonly name: "packing"; readonly format: Format; readonly done: number; readonly all: number };

/** As many digits of the id as the folder has that `conun job get` makes. */
const NAME_DIGITS = 8;

const WRITERS: Readonly<Record<Format, () => Promise<{ write(download: Download, columns: number): Promise<void> }>>> =
  {
    png: () => import("../../features/download/picture.ts"),
    csv: () => import("../../features/download/table.ts"),
    zip: () => import("../../features/download/archive.ts"),
  };

interface DownloadsProps {
  readonly job: JobView;
  readonly ready: Ready;
  readonly findings: Findings;
  readonly suspects: Suspects;
  readonly canRecompute: boolean;
  /** Pieces side by side, where the results are one picture. */
  readonly columns: number | undefined;
  readonly isText: boolean;
}

/** All results that are there as one file, which is written while they come: a picture, a table, or an archive. */
export function Downloads(props: DownloadsProps): JSX.Element {
  const { job, ready, findings, suspects, canRecompute, columns, isText } = props;
  const step = useSignal<Step>({ name: "idle", missing: 0 });
  const running = useRef<AbortController | undefined>(undefined);
  useEffect(() => () => running.current?.abort(), []);
  const uncorrected = uncorrectedOf(findings);
  const start = async (format: Format): Promise<void> => {
    const { batches, count: all } = ready;
    const over = new AbortController();
    running.current?.abort();
    running.current = over;
    let [done, missing] = [0, 0];
    step.value = { name: "packing", format, done, all };
    let worst: Caveat | undefined;
    const download: Download = {
      ...{ job, batches, signal: over.signal },
      corrected: replacementsOf(findings),
      uncorrected,
      caveatOf: caveatsOf(findings, suspects.tasks, canRecompute),
      onCaveat: (caveat) => {
        if (worst !== "suspect") worst = caveat;
      },
      take: (parts, number) => {
        over.signal.throwIfAborted();
        const name = `conun-${job.id.slice(2, 2 + NAME_DIGITS)}${number === 1 ? "" : `-${number}`}`;
        save(parts, `${name}${suffixOf(worst)}.${format}`);
      },
      onBatch: (batch, isHad) => {
        const [from, to] = tasksOf(job, batch);
        done += to - from;
        for (let task = from; task < to; task++) if (!isHad || uncorrected.has(task)) missing++;
        step.value = { name: "packing", format, done, all };
      },
    };
    try {
      await (await WRITERS[format]()).write(download, columns ?? 1);
      step.value = { name: "idle", missing };
    } catch (error) {
      if (running.current !== over) return;
      step.value = { name: "idle", missing: 0, error: over.signal.aborted ? undefined : error };
    }
  };
  // A running download starts again when a forgery is found or corrected, because it may have packed that result.
  useLayoutEffect(() => {
    if (step.value.name === "packing") void start(step.value.format);
  }, [findings.lies.length, suspects.owners.length, uncorrected.size === 0]);
  const now = step.value;
  if (now.name === "idle") {
    const formats: readonly Format[] = columns !== undefined ? ["png", "zip"] : isText ? ["csv", "zip"] : ["zip"];
    return (
      <>
        <div class="actions">
          {now.missing === 0 ? null : <small role="status">{t.someMissing(now.missing)}</small>}
          {formats.map((format) => (
            <button key={format} type="button" class="button quiet small" onClick={() => void start(format)}>
              {t[format]}
            </button>
          ))}
        </div>
        {now.error === undefined ? null : <Trouble error={now.error} />}
      </>
    );
  }
  const text = (n: number): string => wholeNumber(n, language.value);
  return (
    <div role="status">
      <progress value={now.done} max={now.all} aria-label={t[now.format]} />{" "}
      <small>{t.packing(text(now.done), text(now.all))}</small>{" "}
      <button type="button" class="plain" onClick={() => running.current?.abort()}>
        {t.stop}
      </button>
    </div>
  );
}
