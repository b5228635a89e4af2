import { PRICED_STEPS } from "@conun/sdk/protocol";
import { toNumber } from "../format.ts";

const DAYS = 30;
const HOUR = 3_600;
/** By default jobs pay for gas on top of their price. This share of the pay is allowed for what is left to a worker. */
const GAS_SHARE = 0.1;

/** Computers that are all alike, and what their owner pays. Money is in any one currency. */
export interface Computers {
  readonly count: number;
  /** Hours of a day in which each may compute. */
  readonly hours: number;
  /** Of one computer, with all the cores that it gives. */
  readonly stepsPerSecond: number;
  /** What one draws more while it computes. */
  readonly watts: number;
  /** What one draws anyway in all of those hours, if it is on for nothing else; else zero. */
  readonly idleWatts: number;
  readonly perKwh: number;
  readonly perCon: number;
}

/** What a network pays. */
export interface Offer {
  /** Wei for 10^9 steps. */
  readonly stepPrice: bigint;
  /** Millionths of the pay that the protocol takes off. */
  readonly providerFee: number;
  /** All the work that there is; infinite for as much as anybody can do. */
  readonly stepsPerDay: number;
}

/** Thirty days of all computers together, in their owner's currency. */
export interface Month {
  /** Share of the offered hours in which there is work. */
  readonly busy: number;
  readonly pay: number;
  readonly fee: number;
  readonly gas: number;
  readonly electricity: number;
  /** Below zero it is a loss. */
  readonly left: number;
}

/** What computers bring at most: as if nobody else took any of the work. */
export function monthOf(computers: Computers, { stepPrice, providerFee, stepsPerDay }: Offer): Month {
  const { count, hours, stepsPerSecond, watts, idleWatts, perKwh, perCon } = computers;
  const offered = count * hours * DAYS;
  const worked = Math.min(offered, (stepsPerDay * DAYS) / stepsPerSecond / HOUR);
  const con = (worked * HOUR * stepsPerSecond * toNumber(stepPrice)) / Number(PRICED_STEPS);
  const pay = con * perCon;
  const fee = (pay * providerFee) / 1e6;
  const gas = pay * GAS_SHARE;
  const electricity = ((worked * watts + offered * idleWatts) / 1000) * perKwh;
  return { busy: worked / offered, pay, fee, gas, electricity, left: pay - fee - gas - electricity };
}
