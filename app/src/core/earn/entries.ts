import type { Rates } from "@conun/sdk/internal";
import { CORE_WATTS, ratesOf } from "@conun/sdk/protocol";

export const CURRENCIES = ["KRW", "USD"] as const;
export type Currency = (typeof CURRENCIES)[number];

/** What a reader may enter: the least and the most of each. */
export const RANGES = {
  count: [1, 10_000],
  hours: [1, 24],
  cores: [1, 512],
  watts: [0, 10_000],
  idleWatts: [0, 10_000],
  perKwh: [0, 100_000],
  perCon: [0, 100_000_000],
} as const;

export type Entry = keyof typeof RANGES;

/** A kilowatt hour in a Korean café, and in a home in the United States (2026). */
const PER_KWH = { KRW: 140, USD: 0.187 } as const;
/** What a machine with a Ryzen 7 7700 draws at rest. */
const IDLE_WATTS = 97;

/** What a CON is worth: as the network says, in the other currency if need be; else as the SDK assumes. */
function worthOfCon({ perCon }: Rates, currency: Currency): number {
  const { perCon: assumed } = ratesOf(0);
  const named = [currency, ...CURRENCIES].find((one) => one in perCon);
  const times = named === undefined ? 1 : (perCon[named] ?? 0) / (assumed[named] ?? 1);
  return perCon[currency] ?? Number((times * (assumed[currency] ?? 0)).toPrecision(3));
}

/** What counts until the reader enters something else. */
export const usualEntries = (cores: number, rates: Rates, currency: Currency): Record<Entry, number> => ({
  count: 1,
  hours: 12,
  cores,
  watts: Math.round(cores * CORE_WATTS),
  idleWatts: IDLE_WATTS,
  perKwh: PER_KWH[currency],
  perCon: worthOfCon(rates, currency),
});

/** The number that was typed, `1,200` too; undefined for what is none, or out of range. */
export function numberIn(entry: Entry, text: string): number | undefined {
  const typed = text.trim();
  if (!/^(\d+|[1-9]\d{0,2}(,\d{3})+)(\.\d*)?$|^\.\d+$/.test(typed)) return undefined;
  const [least, most] = RANGES[entry];
  const value = Number(typed.replaceAll(",", ""));
  return value >= least && value <= most ? value : undefined;
}
