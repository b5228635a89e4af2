import { failure } from "@conun/sdk";
import type { NetworkDefinition } from "@conun/sdk/internal/node";
import { type CommandContext, networkOf } from "../../commands/context.ts";
import { initialise } from "../../commands/initialise.ts";
import { askPrices, type PriceKind } from "../../commands/price-questions.ts";
import { costBasisOf, type PricedNetwork } from "../../config/cost-basis.ts";
import { changeConfig } from "../../config/edit.ts";
import type { LoadedConfig } from "../../config/load.ts";
import type { PricesStep } from "../owner-view.ts";
import { noteProgress } from "../progress.ts";
import type { Asked } from "../requests.ts";

const priced = ({ deployment, money }: NetworkDefinition): PricedNetwork => ({
  chainId: deployment.chainId,
  deployment,
  money,
});
const note = (): void => undefined;

/** What `init` would ask of somebody who answers all; undefined if nothing. */
export async function pricesStep(
  { config, values }: LoadedConfig,
  network: NetworkDefinition,
): Promise<PricesStep | undefined> {
  const { currency } = costBasisOf(config, priced(network)).money;
  const own = config.cost.con_price?.currency ?? config.cost.per_kwh?.currency;
  const known = currency === "CON" ? own : currency;
  const asks = new Set<PriceKind>();
  const ask = async (_: string, kind: PriceKind): Promise<string> => {
    const isRepeated = asks.has(kind);
    asks.add(kind);
    return isRepeated ? "" : `1 ${known ?? "USD"}`.trim();
  };
  await askPrices(values, priced(network), true, { ask, note });
  if (asks.size === 0) return undefined;
  const isFixed = own !== undefined || asks.has("coin");
  const currencies = known === undefined ? [] : isFixed ? [known] : Object.keys(network.money?.price ?? {});
  return { name: "prices", asks: [...asks], currencies };
}

/** Writes the answers down as `init` does. */
export async function prices(context: CommandContext, { answers }: Asked<"prices">): Promise<void> {
  const { loaded } = context;
  const given = new Set<PriceKind>();
  const ask = async (_: string, kind: PriceKind): Promise<string> => {
    const answer = answers[kind] ?? "";
    // A terminal asks again for what it cannot read.
    if (given.has(kind) && answer !== "") throw failure("AMOUNT_INVALID", `"${answer}" is not a price above 0.`);
    given.add(kind);
    return answer;
  };
  const settings = await askPrices(loaded.values, priced(await networkOf(loaded, context)), true, { ask, note });
  const { configFile } = await initialise(context, { password: [] });
  await changeConfig(configFile, settings);
  await noteProgress(loaded.stateDir, { isPriced: true });
}
