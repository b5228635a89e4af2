import { overlay, type Settings } from "@conun/cli-kit/internal";
import { costBasisOf, type PricedNetwork } from "../config/cost-basis.ts";
import { parseConfig } from "../config/load.ts";
import type { ConfigInput } from "../config/schema.ts";
import { decimal } from "../config/schema.ts";

/** What a question is about: a CON, the chain's own coin, a kilowatt hour. */
export type PriceKind = "con" | "coin" | "kwh";

/** Somebody who answers. */
export interface Asked {
  readonly ask: (question: string, kind: PriceKind) => Promise<string>;
  readonly note: (text: string) => void;
}

interface Price {
  readonly amount: number;
  /** May be empty. */
  readonly currency: string;
}

const PRICE = /^(\d+(?:\.\d+)?|[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?)\s*(\p{Sc}|[A-Za-z]{3}|원)?$/u;
const textOf = ({ amount, currency }: Price): string => `${decimal(amount)} ${currency}`.trim();

/**
 * Asks for the prices that a worker needs to tell a loss, as far as neither its owner nor the network has named them.
 *
 * @param isNew Whether the machine is set up for the first time: only then electricity is asked for.
 * @returns Keys of the configuration.
 */
export async function askPrices(
  values: ConfigInput,
  network: PricedNetwork,
  isNew: boolean,
  asked: Asked,
): Promise<Settings> {
  const settings: Record<string, string> = {};
  const config = () => parseConfig(overlay(values, settings) as ConfigInput);
  const basis = () => costBasisOf(config(), network);
  if (basis().playMoney || basis().atALoss) return settings;

  const conPrice = async (): Promise<Price | undefined> => {
    const { currency, perCon } = basis().money;
    if (currency !== "CON") return { amount: perCon, currency };
    const price = await askPrice("con", "What is a CON worth to you?", config().cost.per_kwh?.currency, asked);
    if (price !== undefined) settings["cost.con_price"] = textOf(price);
    return price;
  };

  if (basis().coinsPerCon === undefined) {
    asked.note(
      "The worker only takes work that covers its gas. For that it needs two prices, which this network does not provide.",
    );
    const con = await conPrice();
    const coin =
      con && (await askPrice("coin", "What is one native token worth, such as one ETH?", con.currency, asked));
    if (con === undefined || coin === undefined) return settings;
    settings["watch.coins_per_con"] = decimal(Number((con.amount / coin.amount).toPrecision(6)));
  }
  if (!isNew || config().cost.per_kwh !== undefined) return settings;
  const kwh = await askPrice("kwh", "What does a kilowatt hour cost you?", config().cost.con_price?.currency, asked);
  if (kwh === undefined) return settings;
  settings["cost.per_kwh"] = textOf(kwh);
  await conPrice();
  return settings;
}

/** @param wanted The currency that it has to be in; any that is named if left out. */
async function askPrice(
  kind: PriceKind,
  question: string,
  wanted: string | undefined,
  { ask, note }: Asked,
): Promise<Price | undefined> {
  const how = wanted === undefined ? "with a currency: 0.25 USD, 150 KRW" : `in ${wanted || "your currency"}`;
  for (;;) {
    const answer = await ask(`${question} (${how}; Enter to skip)`, kind);
    if (answer === "") return undefined;
    const [, digits = "", named] = PRICE.exec(answer) ?? [];
    const amount = Number(digits.replaceAll(",", ""));
    const currency = named === "원" || named === "₩" ? "KRW" : (named?.toUpperCase() ?? wanted);
    const fits = currency !== undefined && (wanted === undefined || currency.toUpperCase() === wanted.toUpperCase());
    if (fits && amount >= 1e-9 && amount <= 1e9) return { amount, currency: wanted ?? currency };
    note(`Enter a price above 0 ${how}.`);
  }
}
