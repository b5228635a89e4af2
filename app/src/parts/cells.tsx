import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { theme } from "../browser/theme.ts";
import { type CellState, cellAt, countStates, type Grid, gridFor, together } from "../core/cells.ts";
import { wholeNumber } from "../core/format.ts";
import { cellWords as t } from "../text/cells.ts";
import { language } from "../text/language.ts";
import { useWidth } from "./use-width.ts";

/** Each state has a colour and a shape of its own: it is told without colour as well. `size` is that of the cell. */
const SHAPES: Readonly<Record<CellState, (pen: CanvasRenderingContext2D, size: number) => void>> = {
  waiting: (pen, size) => pen.strokeRect(0.5, 0.5, size - 1, size - 1),
  working: (pen, size) => {
    pen.strokeRect(0.5, 0.5, size - 1, size - 1);
    pen.fillRect(0, size / 2, size, size / 2);
  },
  shown: (pen, size) => {
    pen.strokeRect(0.5, 0.5, size - 1, size - 1);
    pen.fillRect(size / 4, size / 4, size / 2, size / 2);
  },
  done: (pen, size) => pen.fillRect(0, 0, size, size),
  suspect: (pen, size) => pen.fill(new Path2D(`M${size / 2} 0L${size} ${size}H0z`)),
  wrong: (pen, size) => {
    pen.lineWidth = Math.max(1.5, size / 5);
    pen.beginPath();
    pen.moveTo(1, 1);
    pen.lineTo(size - 1, size - 1);
    pen.moveTo(size - 1, 1);
    pen.lineTo(1, size - 1);
    pen.stroke();
  },
  returned: (pen, size) => pen.fillRect(0, size / 2 - 1, size, 2),
};

/** Draws a cell at the pen's origin. */
export function drawCell(pen: CanvasRenderingContext2D, state: CellState, colour: string, size: number): void {
  pen.fillStyle = colour;
  pen.strokeStyle = colour;
  pen.lineWidth = 1;
  SHAPES[state](pen, size);
}

/** The colour of a state, as the page has it now. */
export const colourOf = (element: Element, state: CellState): string =>
  getComputedStyle(element).getPropertyValue(`--${state}`).trim();

function draw(canvas: HTMLCanvasElement, states: readonly CellState[], { columns, rows, pitch, each }: Grid): void {
  const pen = canvas.getContext("2d");
  if (pen === null) return;
  const scale = devicePixelRatio;
  canvas.width = columns * pitch * scale;
  canvas.height = Math.max(1, rows * pitch * scale);
  canvas.style.width = `${columns * pitch}px`;
  canvas.style.height = `${rows * pitch}px`;
  pen.scale(scale, scale);
  const gap = pitch > 8 ? 3 : 1;
  const colours = new Map<CellState, string>();
  for (let at = 0; at * each < states.length; at++) {
    const state = each === 1 ? (states[at] as CellState) : together(states.slice(at * each, (at + 1) * each));
    const colour = colours.get(state) ?? colourOf(canvas, state);
    colours.set(state, colour);
    pen.save();
    pen.translate((at % columns) * pitch, Math.floor(at / columns) * pitch);
    drawCell(pen, state, colour, pitch - gap);
    pen.restore();
  }
}

export interface CellsProps {
  readonly states: readonly CellState[];
  /** What one cell is, for the sentence that stands for the picture: "batches", "results". */
  readonly what: string;
  /** Pixels that the picture may be high. */
  readonly height?: number;
  /** Pixels that a cell may be wide, with the gap behind it. */
  readonly largest?: number;
  /** What a hover says of a cell. */
  readonly describe?: (index: number) => string;
  readonly onPick?: (index: number) => void;
}

/** Work as a field of cells, one for each piece, up to some hundred thousand. A legend with figures belongs below it. */
export function Cells({ states, what, height = 240, largest, describe, onPick }: CellsProps): JSX.Element {
  const box = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const width = useWidth(box);
  const grid = gridFor(states.length, width.value, height, largest);
  const shade = theme.value;
  useEffect(() => {
    if (canvas.current !== null && width.value > 0) draw(canvas.current, states, grid);
  }, [states, width.value, height, shade]);
  const indexAt = (event: MouseEvent): number | undefined => cellAt(grid, states.length, event.offsetX, event.offsetY);
  const label = `${what}: ${countStates(states)
    .map(([state, count]) => `${t[state]} ${wholeNumber(count, language.value)}`)
    .join(", ")}`;
  return (
    <div class="cells" ref={box}>
      <canvas
        ref={canvas}
        role="img"
        aria-label={label}
        class={onPick === undefined ? "" : "picks"}
        onMouseMove={(event) => {
          const index = indexAt(event);
          event.currentTarget.title = index === undefined || describe === undefined ? "" : describe(index);
        }}
        onClick={(event) => {
          const index = indexAt(event);
          if (index !== undefined) onPick?.(index);
        }}
      />
    </div>
  );
}

/** One cell, as in the pictures: for legends and lines of text. */
export function Cell({ state }: { readonly state: CellState }): JSX.Element {
  const canvas = useRef<HTMLCanvasElement>(null);
  const shade = theme.value;
  useEffect(() => {
    if (canvas.current !== null) draw(canvas.current, [state], { columns: 1, rows: 1, pitch: 13, each: 1 });
  }, [state, shade]);
  return (
    <span aria-hidden="true">
      <canvas class="cell" ref={canvas} />
    </span>
  );
}

export interface LegendProps {
  readonly states: readonly CellState[];
  /** Figures in place of the cells' own, where a cell stands for several things that people count. */
  readonly counts?: Readonly<Record<CellState, number>>;
}

/** What the cells mean, and how many there are of each. */
export function CellLegend({ states, counts }: LegendProps): JSX.Element {
  return (
    <ul class="legend">
      {countStates(states).map(([state, count]) => (
        <li key={state}>
          <Cell state={state} /> {t[state]} <b>{wholeNumber(counts?.[state] ?? count, language.value)}</b>
        </li>
      ))}
    </ul>
  );
}
