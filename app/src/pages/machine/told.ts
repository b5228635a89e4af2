import type { Exposure } from "../../../../worker-node/src/strategy/exposure.ts";
import { language } from "../../text/language.ts";
import { setupWords as t } from "../../text/machine-setup.ts";

const UNITS = [
  ["day", 86_400],
  ["hour", 3_600],
  ["minute", 60],
  ["second", 1],
] as const;

/** An amount that somebody holds, as exactly as stake is counted. */
export const conText = (con: number): string =>
  `${con.toLocaleString(language.value, con < 1 ? { maximumSignificantDigits: 4 } : { maximumFractionDigits: 4 })} CON`;

/** Unix seconds by the reader's clock. */
export const timeText = (seconds: number): string =>
  new Date(seconds * 1000).toLocaleString(language.value, {
    month: "long",
    day: "numeric",
    hour: "numeric",
    minute: "2-digit",
  });

/** A wait, never shorter than it is. */
export function spanText(seconds: number): string {
  const [unit, length] = UNITS.find(([, one]) => seconds >= one) ?? UNITS[3];
  return Math.ceil(seconds / length).toLocaleString(language.value, { style: "unit", unit, unitDisplay: "long" });
}

/** What can be lost, by what, and how long it takes to get it out. */
export function exposureText({ atOnce, inAll, unbondingSeconds = 0 }: Exposure<number>): string {
  return t.exposure(conText(inAll), atOnce < inAll ? t.atOnce(conText(atOnce)) : "", spanText(unbondingSeconds));
}
