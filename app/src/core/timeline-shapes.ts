import { BAR_KINDS, type Bar, type BarKind, type WorkerRow } from "./timeline.ts";

/** Pixels: the height of a row, and the margin that keeps symbols inside it. */
export const ROW_HEIGHT = 34;
const MARGIN = 5;

/** SVG paths from the end of a bar, so that no kind is told by its colour alone. */
export const SYMBOLS: Readonly<Record<BarKind, string>> = {
  computed: "",
  finished: "m-3-3h6v6h-6z",
  running: "m-3-4l6 4l-6 4z",
  released: "m-1-4.5h2v9h-2z",
  audit: "m-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0z",
  takeover: "m0-5l5 5l-5 5l-5-5z",
  expired: "m-4-4h8l-8 8h8z",
  refuted: "m-4-4l8 8m0-8l-8 8",
  failed: "m-4-4l8 8m0-8l-8 8",
};

/** The horizontal position of a time in a row that is `width` pixels wide. */
export const xOf = (time: number, seconds: number, width: number): number =>
  Math.round(MARGIN + (time / seconds) * (width - 2 * MARGIN));

/** A bar in pixels: its ends, and the height of its middle. */
export interface PlacedBar {
  readonly bar: Bar;
  readonly left: number;
  readonly right: number;
  readonly y: number;
}

const pitchOf = (lanes: number): number => (ROW_HEIGHT - 2 * MARGIN) / lanes;

export const placeBars = ({ bars, lanes }: WorkerRow, seconds: number, width: number): readonly PlacedBar[] =>
  bars.map((bar) => {
    const left = xOf(bar.from, seconds, width);
    // One pixel separates a bar from the next; one that took no time is still visible.
    const right = Math.max(left + 2, xOf(bar.to, seconds, width) - 1);
    return { bar, left, right, y: Math.round(MARGIN + (bar.lane + 0.5) * pitchOf(lanes)) };
  });

/** Two SVG paths for each kind in a row. Bars on the same pixels are drawn once, so the size is bounded by the row's area. */
export function pathsOf(placed: readonly PlacedBar[], lanes: number) {
  const thickness = Math.min(12, Math.floor(pitchOf(lanes)) - 1);
  return BAR_KINDS.flatMap((kind) => {
    const own = placed.filter(({ bar }) => bar.kind === kind);
    const join = (path: (one: PlacedBar) => string): string => [...new Set(own.map(path))].join("");
    const bars = join(({ left, right, y }) => `M${left} ${y - (thickness >> 1)}H${right}v${thickness}H${left}z`);
    const symbols = SYMBOLS[kind] === "" ? "" : join(({ right, y }) => `M${right} ${y}${SYMBOLS[kind]}`);
    return own.length === 0 ? [] : [{ kind, bars, symbols }];
  });
}

/** How far a pointer may be from a bar, in pixels. */
const REACH = 10;

/** The bar that is nearest to a point, if one is within reach. */
export function barAt(placed: readonly PlacedBar[], x: number, y: number): Bar | undefined {
  let [nearest, least]: [Bar | undefined, number] = [undefined, REACH];
  for (const one of placed) {
    const distance = Math.hypot(Math.max(0, one.left - x, x - one.right), one.y - y);
    if (distance <= least) [nearest, least] = [one.bar, distance];
  }
  return nearest;
}
