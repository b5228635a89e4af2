import { count, moneyText, roughCon, roughly } from "@conun/cli-kit/internal";
import { referencePriceOf } from "@conun/sdk/protocol";
import { costsOf, type Prices } from "./costs.ts";
import type { Speed } from "./speed.ts";

const DAY = 86_400;

/** What a day of work without a pause brings and takes, for a machine that knows no network yet. */
export function dayWithoutMarket(speed: Speed, prices: Prices) {
  const billions = BigInt(Math.round((speed.stepsPerSecond * speed.cores * DAY) / 1e9));
  const earned = billions * referencePriceOf(undefined);
  const costs = costsOf({ coins: 0n, seconds: DAY }, prices);
  const { electricityPrice } = costs;
  const power =
    electricityPrice === undefined
      ? "--watts and --price-per-kwh say what its electricity would cost."
      : `Its electricity would cost ${moneyText(electricityPrice, prices.currency)}.`;
  const text = [
    `This machine runs ${count(speed.cores, "task")} at a time, ${roughly(speed.stepsPerSecond / 1e9)} * 10^9 steps a second each.`,
    `At the usual price a day of work without a pause would bring about ${roughCon(earned)}, before fees and gas. ${power}`,
    "",
    "The amount of work, and whether to stake, depend on the network, and none is configured yet. Name one, or try it with",
    "test tokens: start `conun dev` in another terminal.",
    "  conun-worker simulate --network ADDRESS",
  ].join("\n");
  return { value: { network: null, speed, prices, day: { earned, costs } }, text };
}
