import { ask, hasTerminal, overlay, type Settings } from "@conun/cli-kit/internal";
import { parseConfig } from "../config/load.ts";
import type { ConfigInput } from "../config/schema.ts";
import { type CommandContext, networkOf } from "./context.ts";
import { hasOperator } from "./operator.ts";
import { askPrices } from "./price-questions.ts";

/** Flags that name prices. */
export interface PriceFlags {
  readonly pricePerKwh?: string;
  readonly watts?: string;
  readonly conPrice?: string;
  readonly coinsPerCon?: string;
}

/** The prices that `init` writes down: those of its flags, and what somebody at a terminal answers. */
export async function pricesToKeep(context: CommandContext, flags: PriceFlags): Promise<Settings> {
  const { loaded, out, signal, yes } = context;
  const named = Object.entries({
    "cost.per_kwh": flags.pricePerKwh,
    "cost.watts": flags.watts && Number(flags.watts),
    "cost.con_price": flags.conPrice,
    "watch.coins_per_con": flags.coinsPerCon,
  }).filter(([, value]) => value !== undefined);
  const given = Object.fromEntries(named);
  if (yes || !out.live || !hasTerminal()) return given;
  // A key can be made before its network is there.
  const network = await networkOf(loaded, context).catch(() => undefined);
  if (network === undefined) return given;
  const priced = { ...network, chainId: network.deployment.chainId, money: network.money };
  const asked = { ask: (question: string) => ask(question, { signal }), note: (text: string) => out.note(text) };
  return { ...given, ...(await askPrices(loaded.values, priced, !hasOperator(loaded), asked)) };
}

/** A context whose configuration has further settings. */
export function withPrices(context: CommandContext, settings: Settings): CommandContext {
  const values = overlay(context.loaded.values, settings) as ConfigInput;
  return { ...context, loaded: { ...context.loaded, values, config: parseConfig(values) } };
}
