import { setTimeout as sleep } from "node:timers/promises";
import {
  type LocalMarket,
  type LocalMarketOptions,
  startLocalMarket,
  startMarketOn,
} from "../../../cli/src/local/market.ts";
import { isOnGeth, startChosenNode } from "../../../test/lib/chosen-node.ts";
import { CHOSEN_HARDFORK } from "../../../test/lib/hardfork.ts";

/** The market of `conun dev`, on the node that tests are run on. On geth time passes by waiting. */
export async function startMarket(options: LocalMarketOptions): Promise<LocalMarket> {
  if (!isOnGeth) return startLocalMarket(options);
  const { url, mnemonic, request, stop } = await startChosenNode({ hardfork: CHOSEN_HARDFORK ?? "osaka" });
  const chainId = Number(await request("eth_chainId"));
  const market = await startMarketOn(
    { rpc: url, chainId, mnemonic, lost: new AbortController().signal, stop },
    options,
  );
  return { ...market, pass: (seconds) => sleep(seconds * 1_000) };
}
