/** How far a piece of work is. The order is that of its life; pictures and legends follow it. */
export const CELL_STATES = ["waiting", "working", "shown", "done", "suspect", "wrong", "returned"] as const;
export type CellState = (typeof CELL_STATES)[number];

/** Where cells stand that have to fit into a box. */
export interface Grid {
  readonly columns: number;
  readonly rows: number;
  /** Pixels from one cell to the next. */
  readonly pitch: number;
  /** So many things share one cell, where there are more than can be told apart. */
  readonly each: number;
}

const LARGEST = 26;
const SMALLEST = 5;

/** The largest cells with which `count` things fit into the box; below five pixels several share a cell. */
export function gridFor(count: number, width: number, height: number, largest: number = LARGEST): Grid {
  for (let pitch = largest; pitch >= SMALLEST; pitch--) {
    const columns = Math.max(1, Math.floor(width / pitch));
    const rows = Math.ceil(count / columns);
    if (rows * pitch <= height) return { columns, rows, pitch, each: 1 };
  }
  const columns = Math.max(1, Math.floor(width / SMALLEST));
  const each = Math.ceil(count / (columns * Math.max(1, Math.floor(height / SMALLEST))));
  return { columns, rows: Math.ceil(Math.ceil(count / each) / columns), pitch: SMALLEST, each };
}

/** Which cell is at a point of the box; undefined beside them all. */
export function cellAt({ columns, pitch, each }: Grid, count: number, x: number, y: number): number | undefined {
  const column = Math.floor(x / pitch);
  if (column < 0 || column >= columns || y < 0) return undefined;
  const first = (Math.floor(y / pitch) * columns + column) * each;
  return first < count ? first : undefined;
}

/** What stands out most wins where several share a cell. */
const SEVERITY: Readonly<Record<CellState, number>> = {
  wrong: 6,
  suspect: 5,
  working: 4,
  shown: 3,
  waiting: 2,
  returned: 1,
  done: 0,
};

export function together(states: readonly CellState[]): CellState {
  return states.reduce((worst, one) => (SEVERITY[one] > SEVERITY[worst] ? one : worst));
}

/** How many there are of each state, in the order of their life, without those that are not there. */
export function countStates(states: Iterable<CellState>): readonly (readonly [state: CellState, count: number])[] {
  const counts = new Map<CellState, number>();
  for (const state of states) counts.set(state, (counts.get(state) ?? 0) + 1);
  return CELL_STATES.flatMap((state) => {
    const count = counts.get(state);
    return count === undefined ? [] : [[state, count] as const];
  });
}
