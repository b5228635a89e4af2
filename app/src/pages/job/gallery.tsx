import type { CSSProperties, JSX } from "preact";
import { endingOf } from "../../core/ending.ts";
import { numberOf } from "../../core/format.ts";
import type { Output } from "../../core/outputs.ts";
import { shownTable } from "../../core/shown-table.ts";
import type { Delay } from "../../data/job-results.ts";
import { faceOf, Picture } from "../../parts/picture.tsx";
import { jobWords as t } from "../../text/job.ts";
import { sizeOf } from "./large.tsx";
import { Sheet } from "./sheet.tsx";
import { SuspectMark } from "./suspects.tsx";

/** A place for a result. */
export interface Slot {
  readonly task: number;
  /** Undefined while it is on its way. */
  readonly output: Output | undefined;
  /** Whether it was asked for and did not come. */
  readonly delay: Delay | undefined;
  readonly isSuspect: boolean;
}

export interface Pieces {
  readonly columns: number;
  readonly rows: number;
}

interface GalleryProps {
  readonly slots: readonly Slot[];
  readonly open: (task: number) => void;
  /** Pieces side by side and below each other, where the results are one picture. */
  readonly pieces?: Pieces | undefined;
}

/** Results beside each other, in the way that suits them: as pictures, as one table, or line by line. */
export function Gallery({ slots, open, pieces }: GalleryProps): JSX.Element {
  const faces = slots.flatMap(({ output }) => (output === undefined ? [] : [faceOf(output)]));
  const pictures = faces.filter((face) => face?.kind === "picture").length;
  if (pictures * 2 > faces.length) return <Pictures slots={slots} open={open} pieces={pieces} />;
  const results = slots.flatMap(({ task, output, isSuspect }) =>
    output === undefined ? [] : [{ task, isSuspect, asked: output.asked && oneLine(output.asked) }],
  );
  // A table has no place to say that a task failed.
  const hasFailures = slots.some(({ output }) => output !== undefined && output.ending !== "well");
  const isCorrecting = slots.some(({ delay }) => delay === "correcting");
  const table = hasFailures || isCorrecting ? undefined : shownTable(faces, t.answer);
  return table === undefined ? <Lines slots={slots} open={open} /> : <Sheet {...{ table, results, open }} />;
}

/** The place of a piece in the whole picture: pieces arrive in any order. */
const placeOf = (task: number, { columns }: Pieces): CSSProperties => ({
  gridColumn: (task % columns) + 1,
  gridRow: Math.floor(task / columns) + 1,
});

function Pictures({ slots, open, pieces }: GalleryProps): JSX.Element {
  return (
    <ul
      class={pieces === undefined ? "pictures" : "pictures joined"}
      style={pieces && { "--columns": pieces.columns, "--rows": pieces.rows }}
    >
      {slots.map(({ task, output, delay, isSuspect }) => {
        const face = output && faceOf(output);
        return (
          <li key={task} style={pieces && placeOf(task, pieces)}>
            <button type="button" class="tile" onClick={() => open(task)}>
              <span>
                {face?.kind === "picture" ? (
                  <Picture bytes={face.bytes} type={face.type} label={t.pictureOf(numberOf(task))} />
                ) : (
                  <small>{output === undefined ? (delay ? "…" : t.onItsWay) : summaryOf(output)}</small>
                )}
              </span>
              <span>
                {output?.asked === undefined ? t.about(numberOf(task), numberOf(task)) : oneLine(output.asked)}
              </span>
            </button>
            {isSuspect ? <SuspectMark /> : null}
          </li>
        );
      })}
    </ul>
  );
}

const LINE = 160;
const firstLine = (text: string): string => {
  const [first = "", ...more] = text.trim().split("\n");
  return first.length > LINE || more.length > 0 ? `${first.slice(0, LINE)} …` : first;
};

/** Inputs may share their first line, as the rows of a table share its header. */
const oneLine = (input: string): string => firstLine(input.trim().replaceAll("\n", " ↵ "));

/** A result in a line. */
function summaryOf(output: Output): string {
  const ending = endingOf(output);
  if (ending !== undefined) return ending;
  if (output.files.length > 0) {
    const names = output.files.slice(0, 3).map(({ path }) => path);
    return `${t.files(output.files.length)}: ${names.join(", ")}${output.files.length > 3 ? " …" : ""}`;
  }
  const { printed } = output;
  if (printed === undefined) return t.noOutput;
  return printed.kind === "text" ? firstLine(printed.text) : t.data(sizeOf(printed));
}

function Lines({ slots, open }: GalleryProps): JSX.Element {
  const isAsked = slots.some(({ output }) => output?.asked !== undefined);
  return (
    <table class="answers">
      <thead>
        <tr>
          <th scope="col" class="number">
            {t.number}
          </th>
          {isAsked ? <th scope="col">{t.asked}</th> : null}
          <th scope="col">{t.answer}</th>
        </tr>
      </thead>
      <tbody>
        {slots.map(({ task, output, delay, isSuspect }) => (
          <tr key={task}>
            <td class="number">{numberOf(task)}</td>
            {isAsked ? <td>{oneLine(output?.asked ?? "")}</td> : null}
            <td>
              {output === undefined ? (
                <small>{t[delay ?? "onItsWay"]}</small>
              ) : (
                <button type="button" class="line" data-failed={output.ending !== "well"} onClick={() => open(task)}>
                  {summaryOf(output)}
                </button>
              )}
              {isSuspect ? <SuspectMark /> : null}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
