import type { JobView } from "@conun/sdk/history";
import { useSignal } from "@preact/signals";
import type { JSX, TargetedMouseEvent } from "preact";
import { useMemo, useRef } from "preact/hooks";
import { duration, numberOf, wholeNumber } from "../../core/format.ts";
import { tasksOf } from "../../core/job.ts";
import {
  type Bar,
  type BarKind,
  clockText,
  countKinds,
  type Timeline,
  ticksOf,
  timelineOf,
  type WorkerRow,
} from "../../core/timeline.ts";
import { barAt, pathsOf, placeBars, ROW_HEIGHT, SYMBOLS, xOf } from "../../core/timeline-shapes.ts";
import { now } from "../../data/now.ts";
import { Account } from "../../parts/account.tsx";
import { Section } from "../../parts/page.tsx";
import { useWidth } from "../../parts/use-width.ts";
import { jobWords } from "../../text/job.ts";
import { language } from "../../text/language.ts";
import { timelineWords as t } from "../../text/timeline.ts";
import { Pager } from "./pager.tsx";

const PER_PAGE = 32;
/** Pixels that a label of the axis needs. */
const LABEL_WIDTH = 60;

const number = (n: number): string => wholeNumber(n, language.value);
const time = (seconds: number): string => duration(seconds, language.value);

interface TimelineProps {
  readonly job: JobView;
  readonly open: (task: number) => void;
}

interface ChartProps {
  readonly words: {
    /** The heading of the first column. */
    readonly worker: string;
    readonly range: (from: string, to: string, all: string) => string;
    readonly kind: (kind: BarKind) => string;
    readonly nameOf: (bar: Bar) => string;
  };
  readonly pick: (bar: Bar) => void;
}

interface RowProps extends ChartProps {
  readonly row: WorkerRow;
  readonly seconds: number;
  readonly width: number;
  /** SVG path of the vertical lines. */
  readonly grid: string;
}

function Row({ words, pick, row, seconds, width, grid }: RowProps): JSX.Element {
  const placed = useMemo(() => placeBars(row, seconds, width), [row, seconds, width]);
  const paths = useMemo(() => pathsOf(placed, row.lanes), [placed]);
  const pointedAt = ({ currentTarget, clientX, clientY }: TargetedMouseEvent<HTMLElement>): Bar | undefined => {
    const { left, top } = currentTarget.getBoundingClientRect();
    return barAt(placed, clientX - left, clientY - top);
  };
  const describe = (bar: Bar): string =>
    `${words.nameOf(bar)}: ${words.kind(bar.kind)}, ${t.span(time(bar.from), time(bar.to))}`;
  const counts = countKinds(row.bars).map(([kind, count]) => `${words.kind(kind)} ${number(count)}`);
  const last = row.bars.reduce((most, { to }) => Math.max(most, to), 0);
  return (
    <tr>
      <th scope="row">
        <Account address={row.owner} />
      </th>
      <td>
        {/* biome-ignore lint/a11y/useKeyWithClickEvents: the keyboard opens a batch by the number field above */}
        <div
          role="img"
          aria-label={`${counts.join(", ")}; ${t.span(time(row.bars[0]?.from ?? 0), time(last))}`}
          onMouseMove={(event) => {
            const bar = pointedAt(event);
            event.currentTarget.title = bar === undefined ? "" : describe(bar);
          }}
          onClick={(event) => {
            const bar = pointedAt(event);
            if (bar !== undefined) pick(bar);
          }}
        >
          <svg height={ROW_HEIGHT} aria-hidden="true">
            <path data-part="grid" d={grid} />
            {paths.map(({ kind, bars }) => (
              <path key={kind} data-part="bar" data-kind={kind} d={bars} />
            ))}
            {paths.map(({ kind, symbols }) => (
              <path key={`${kind} symbol`} data-part="symbol" data-kind={kind} d={symbols} />
            ))}
          </svg>
        </div>
      </td>
    </tr>
  );
}

export function Chart({
  timeline: { rows, seconds },
  ...props
}: ChartProps & { readonly timeline: Timeline }): JSX.Element {
  const axis = useRef<HTMLDivElement>(null);
  const width = useWidth(axis).value;
  const from = useSignal(0);
  const start = from.value < rows.length ? from.value : 0;
  const shown = rows.slice(start, start + PER_PAGE);
  const kinds = useMemo(() => countKinds(rows.flatMap(({ bars }) => bars)), [rows]);
  const ticks = ticksOf(seconds, Math.max(1, width / LABEL_WIDTH)).map((at) => ({ at, x: xOf(at, seconds, width) }));
  const grid = ticks.map(({ x }) => `M${x + 0.5} 0v${ROW_HEIGHT}`).join("");
  return (
    <div class="job-timeline">
      <ul class="legend">
        {kinds.map(([kind, count]) => (
          <li key={kind}>
            <svg width="26" height="12" aria-hidden="true">
              <path data-part="bar" data-kind={kind} d="M0 2h20v8H0z" />
              <path data-part="symbol" data-kind={kind} d={`M20 6${SYMBOLS[kind]}`} />
            </svg>{" "}
            {props.words.kind(kind)} <b>{number(count)}</b>
          </li>
        ))}
      </ul>
      <table>
        <thead>
          <tr>
            <th scope="col">{props.words.worker}</th>
            <th scope="col">
              {t.axis}
              <div class="job-axis" ref={axis} aria-hidden="true">
                {ticks
                  .filter(({ x }) => x + LABEL_WIDTH * 0.8 <= width)
                  .map(({ at, x }) => (
                    <span key={at} style={{ left: `${x}px` }}>
                      {clockText(at)}
                    </span>
                  ))}
              </div>
            </th>
          </tr>
        </thead>
        <tbody>
          {shown.map((row) => (
            <Row key={row.owner} {...props} row={row} seconds={seconds} width={width} grid={grid} />
          ))}
        </tbody>
      </table>
      <Pager
        {...{ label: t.pages, start, from, perPage: PER_PAGE, count: rows.length }}
        range={props.words.range(number(start + 1), number(start + shown.length), number(rows.length))}
      />
    </div>
  );
}

/** Which worker computed which batch when: one row for each worker, a page of them at a time. */
export function TimelinePart({ job, open }: TimelineProps): JSX.Element | null {
  // Only an attempt that is still being computed grows with time.
  const isRunning = useMemo(
    () => [...job.batches.values()].some(({ attempts }) => attempts.some(({ status }) => status === "claimed")),
    [job],
  );
  const clock = isRunning ? now.value : 0;
  const timeline = useMemo(() => timelineOf(job, clock), [job, clock]);
  const nameOf = ({ batch }: Bar): string => {
    const [first, end] = tasksOf(job, batch);
    return jobWords.about(numberOf(first), numberOf(end - 1));
  };
  const words = { worker: jobWords.computer, range: t.range, kind: (kind: BarKind) => t[kind], nameOf };
  return timeline.rows.length === 0 ? null : (
    <Section title={t.title} note={t.note}>
      <Chart timeline={timeline} words={words} pick={({ batch }) => open(tasksOf(job, batch)[0])} />
    </Section>
  );
}
