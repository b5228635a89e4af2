import { round } from "../lib/figures.ts";
import type { Row } from "../lib/report.ts";

export const row = (name: string, value: number, unit: string, goal: number | null, note?: string): Row => ({
  name,
  value: round(value),
  unit,
  goal,
  ...(note !== undefined && { note }),
});
