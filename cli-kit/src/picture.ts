import { styleText } from "node:util";

/** What is drawn at a time. */
export interface Point {
  /** Unix seconds. */
  readonly start: number;
  readonly amount: number;
}

const HEIGHTS = "▁▂▃▄▅▆▇█";
const WIDTHS = "▏▎▍▌▋▊▉█";
const NOTHING = "·";
const LOSS = "▽";
const HOURS = 24;
const BAR = 24;

/** The day of a time where the reader is. */
export function dayText(seconds: number): string {
  const options = { weekday: "short", day: "2-digit", month: "short" } as const;
  return new Date(seconds * 1000).toLocaleDateString("en-GB", options).replace(",", "");
}

/** Amounts as one line of blocks, the highest for `most`. Where there is no colour, a loss still looks like none other. */
export function blocks(amounts: readonly (number | undefined)[], most: number): string {
  const runs = amounts.map((amount) => {
    if (amount === undefined) return " ";
    if (amount === 0) return styleText("dim", NOTHING);
    if (amount < 0) return styleText("red", LOSS);
    const height = Math.min(HEIGHTS.length, Math.max(1, Math.ceil((amount / most) * HEIGHTS.length)));
    return styleText(height > HEIGHTS.length / 2 ? ["green", "bold"] : "green", HEIGHTS[height - 1] as string);
  });
  return runs.join("");
}

/** A bar for `amount`, whole for `most`. */
export function bar(amount: number, most: number): string {
  if (amount <= 0 || most <= 0) return amount < 0 ? styleText("red", LOSS) : "";
  const eighths = Math.max(1, Math.round((amount / most) * BAR * WIDTHS.length));
  const rest = eighths % WIDTHS.length;
  const whole = "█".repeat(Math.floor(eighths / WIDTHS.length));
  return styleText("green", `${whole}${rest === 0 ? "" : WIDTHS[rest - 1]}`);
}

/** A line for each day with a block for each of its hours, in the reader's time. */
export function hoursByDay(points: readonly Point[]): string {
  const most = Math.max(...points.map(({ amount }) => amount));
  const days = Map.groupBy(points, ({ start }) => dayText(start));
  const rows = [...days].map(([day, some]) => {
    const hours = new Map(some.map(({ start, amount }) => [new Date(start * 1000).getHours(), amount]));
    return `${day}  ${blocks(
      Array.from({ length: HOURS }, (_, hour) => hours.get(hour)),
      most,
    )}`;
  });
  return [...rows, `${" ".repeat(dayText(0).length)}  ${HOUR_AXIS}`].join("\n");
}

/** Below a line of 24 blocks. */
export const HOUR_AXIS = "0     6     12    18   23";
