import { HARDFORKS, type Hardfork } from "../../test/lib/hardfork.ts";
import type { BenchContext, Row } from "../lib/report.ts";

/** Rows of one subject. A group sets up what it needs and clears it away. */
export type RowGroup = (context: BenchContext) => Promise<readonly Row[]>;

/** The rows of a subject by the rules of each hardfork; their names end with it, but for those of `cancun`. */
export const byHardfork =
  (rowsOf: (hardfork: Hardfork, context: BenchContext) => Promise<readonly Row[]>): RowGroup =>
  async (context) => {
    const all: Row[] = [];
    for (const hardfork of HARDFORKS) {
      context.log(`by the rules of ${hardfork}`);
      const end = hardfork === "cancun" ? "" : `@${hardfork}`;
      all.push(...(await rowsOf(hardfork, context)).map((one) => ({ ...one, name: one.name + end })));
    }
    return all;
  };

/** A figure of a dispute. */
export function row(name: string, value: number, goal: number | null = null, unit = "gas", note?: string): Row {
  return { name, value: Math.round(value), unit, goal, ...(note === undefined ? {} : { note }) };
}
