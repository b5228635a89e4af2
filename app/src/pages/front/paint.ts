import { CELL_STATES } from "../../core/cells.ts";
import type { Result } from "../../core/front/market.ts";
import { colourOf, drawCell } from "../../parts/cells.tsx";
import type { Layout, Piece } from "./layout.ts";

/** How strong the squares of neighbouring jobs are, so that they can be told apart. */
const SHADES = [1, 0.62, 0.8] as const;
const DIMMED = 0.16;
const APPEARS_MS = 260;
const gapOf = (pitch: number): number => (pitch > 12 ? 3 : pitch > 8 ? 2 : 1);

export interface Scene {
  readonly layout: Layout;
  readonly results: readonly Result[];
  readonly places: ReadonlyMap<string, Piece>;
  /** Computers that are at work. */
  readonly working: number;
  /** What stands out while something is pointed at; all if undefined. */
  readonly isLit: ((result: Result) => boolean) | undefined;
}

/** Columns that have moved out of sight on the left. */
const hidden = ({ layout, working }: Pick<Scene, "layout" | "working">): number =>
  Math.max(0, layout.width + Math.ceil(working / layout.rows) - layout.columns);

/** Draws the market as it is at a moment; returns whether something still moves. */
export function paint(canvas: HTMLCanvasElement, scene: Scene, now: number): boolean {
  const { layout, results, places, working, isLit } = scene;
  const pen = canvas.getContext("2d");
  if (pen === null) return false;
  const { pitch, rows, columns } = layout;
  const scale = devicePixelRatio;
  const [width, height] = [columns * pitch, rows * pitch];
  if (canvas.width !== width * scale || canvas.height !== height * scale) {
    canvas.width = width * scale;
    canvas.height = height * scale;
    canvas.style.width = `${width}px`;
    canvas.style.height = `${height}px`;
  }
  pen.setTransform(scale, 0, 0, scale, 0, 0);
  pen.clearRect(0, 0, width, height);
  const gap = gapOf(pitch);
  const left = hidden(scene);
  const colours = Object.fromEntries(CELL_STATES.map((state) => [state, colourOf(canvas, state)] as const));
  pen.fillStyle = getComputedStyle(canvas).getPropertyValue("--sunken");
  for (let column = Math.max(0, layout.width - left); column < columns; column++)
    for (let row = 0; row < rows; row++) pen.fillRect(column * pitch, row * pitch, pitch - gap, pitch - gap);
  const cell = (column: number, row: number, side: number, state: Result["state"], alpha: number, grown = 1): void => {
    const size = side * pitch - gap;
    pen.save();
    pen.globalAlpha = alpha;
    pen.translate((column - left) * pitch + ((1 - grown) * size) / 2, row * pitch + ((1 - grown) * size) / 2);
    drawCell(pen, state, colours[state] ?? "", size * grown);
    pen.restore();
  };
  const shades = new Map<string, number>();
  let moves = false;
  for (const result of results) {
    const shade = shades.get(result.job) ?? SHADES[shades.size % SHADES.length] ?? 1;
    shades.set(result.job, shade);
    const piece = places.get(result.id);
    if (piece === undefined || piece.spot.column + piece.spot.side <= left) continue;
    const grown = Math.min(1, Math.max(0, (now - piece.from) / APPEARS_MS));
    moves ||= grown < 1;
    const alpha = isLit === undefined ? (result.state === "done" ? shade : 1) : isLit(result) ? 1 : DIMMED;
    const { column, row, side } = piece.spot;
    if (grown > 0) cell(column, row, side, result.state, alpha, grown);
  }
  for (let at = 0; at < working; at++) {
    cell(layout.width + Math.floor(at / rows), at % rows, 1, "working", isLit === undefined ? 1 : DIMMED);
  }
  return moves;
}

/** The result at a point of the picture. */
export function resultAt(scene: Scene, x: number, y: number): Result | undefined {
  const { layout, results, places } = scene;
  const column = Math.floor(x / layout.pitch) + hidden(scene);
  const row = Math.floor(y / layout.pitch);
  return results.find(({ id }) => {
    const spot = places.get(id)?.spot;
    if (spot === undefined) return false;
    const isAcross = column >= spot.column && column < spot.column + spot.side;
    return isAcross && row >= spot.row && row < spot.row + spot.side;
  });
}
