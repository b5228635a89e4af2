import { moneyText, type Row, roughCon, roughly, toNumber } from "@conun/cli-kit/internal";
import type { Costs, Prices } from "./costs.ts";

const KINDS = ["gas", "electricity"] as const;

/** What was taken off, in words: `after gas and electricity`. */
export function afterWhat(costs: Costs): string {
  const off = KINDS.filter((kind) => costs[kind] !== undefined);
  return off.length === 0 ? "before gas and electricity" : `after ${off.join(" and ")}`;
}

/** What could not be taken off: `gas and electricity`; empty if all was. */
export const unknownCosts = (costs: Costs): string => KINDS.filter((kind) => costs[kind] === undefined).join(" and ");

/** Costs for people. Each that is not taken off says what is missing for it. */
export function costRows(costs: Costs, prices: Prices): Row[] {
  return [
    ["gas", gasText(costs)],
    ["electricity", electricityText(costs, prices)],
  ];
}

function gasText({ coins, gas }: Costs): string {
  if (coins === 0n) return "none";
  const paid = `${roughly(toNumber(coins))} native tokens`;
  if (gas !== undefined) return `${roughCon(gas)}: ${paid}`;
  return `${paid}, not deducted: give the value of a CON in the native token with --coins-per-con`;
}

function electricityText({ kwh, electricity, electricityPrice }: Costs, prices: Prices): string {
  const { watts, perKwh, conPrice, currency } = prices;
  if (kwh === undefined && watts !== undefined) {
    return "left out: conun-worker simulate first has to measure how fast this machine is";
  }
  const used = kwh === undefined ? "" : `${roughly(kwh)} kWh`;
  const paid = electricityPrice === undefined ? used : `${used} for ${moneyText(electricityPrice, currency)}`;
  if (electricity !== undefined) return `${roughCon(electricity)}: ${paid}`;
  const missing = [
    watts === undefined && "how much more the machine draws while it works with --watts",
    perKwh === undefined && "what a kWh costs with --price-per-kwh",
    conPrice === undefined && "what a CON is worth with --con-price",
  ].filter((one) => one !== false);
  return `${paid === "" ? "left out" : `${paid}, not deducted`}: say ${missing.join(" and ")}`;
}
