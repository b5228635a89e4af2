import { join } from "node:path";
import { deployLocalPay } from "@conun/contracts/deploy";
import type { Gateway, GatewayOptions, Hub } from "@conun/pay-node";
import { type Address, type Client, con, createClient } from "@conun/sdk";
import { PayContract, parseAmount } from "@conun/sdk/pay";
import type { HDNodeWallet as Signer } from "ethers";
import { GATEWAY_PORT, HUB_PORT } from "../commands/pay/defaults.ts";
import { primesPath } from "../installed.ts";
import { temporaryFolder } from "./folder.ts";
import { COINS } from "./gift.ts";
import type { LocalMarket } from "./market.ts";
import { atUsualPort } from "./ports.ts";
import { startTogether } from "./together.ts";

/** Development accounts behind those of all workers. */
const [HUB_ACCOUNT, GATEWAY_ACCOUNT] = [90, 91];
/** What each of them has, of CON and of play dollars: the hub's default limits never run into it. */
const MEANS = "100000";
/** What others get. */
const DOLLARS = "10000";
const PLAY = { symbol: "PLAY", decimals: 6 };

/** A hub and a gateway of a local market. Both take CON and play dollars; their books end with them. */
export interface LocalPay {
  readonly dollar: Address;
  readonly hub: Hub;
  readonly gateway: Gateway;
  stop(): Promise<void>;
}

export interface LocalPayOptions {
  /** The usual ones if left out, or free ones where those are taken; 0 takes any free one. */
  readonly hubPort?: number | undefined;
  readonly gatewayPort?: number | undefined;
  /** What the gateway offers; `primes` if left out. */
  readonly programs?: GatewayOptions["programs"];
  /** Hears what goes wrong in either. */
  readonly onError: (error: unknown) => void;
  readonly signal: AbortSignal;
}

/**
 * Gives a local market the contracts for payments, and play dollars. Nothing else may send with its first account meanwhile.
 *
 * @returns What starts hub and gateway, beside whatever else.
 */
export async function setUpLocalPay(
  market: LocalMarket,
  { dollarsFor = [], signal }: { readonly dollarsFor?: readonly Address[]; readonly signal: AbortSignal },
): Promise<{ readonly dollar: Address; start(options: LocalPayOptions): Promise<LocalPay> }> {
  const { dollar } = await deployLocalPay(market.chain.rpc, { signal });
  const [hub, gateway] = [HUB_ACCOUNT, GATEWAY_ACCOUNT].map((index) => market.account(index)) as [Signer, Signer];
  const own = [hub.address, gateway.address] as Address[];
  await market.setUp(async () => {
    for (const to of own) await Promise.all([market.giveCoins(to, COINS), market.give(to, con(MEANS))]);
    const minter = await clientOf(market, hub, signal);
    const contract = new PayContract(minter, dollar, ["function mint(address, uint256)"]);
    const mint = (to: Address, amount: string) => contract.write("mint", [to, parseAmount(amount, PLAY)], { signal });
    const mints = [mint(hub.address as Address, MEANS), ...dollarsFor.map((to) => mint(to, DOLLARS))];
    await Promise.all(mints).finally(() => minter.close());
  });
  return { dollar, start: (options) => start(market, { dollar, hub, gateway }, options) };
}

const clientOf = ({ chain, deployment }: LocalMarket, signer: Signer, signal: AbortSignal): Promise<Client> =>
  createClient({ rpc: chain.rpc, deployment, signer, signal });

async function start(
  market: LocalMarket,
  { dollar, ...keys }: { readonly dollar: Address; readonly hub: Signer; readonly gateway: Signer },
  { hubPort, gatewayPort, programs = { primes: primesPath() }, onError, signal }: LocalPayOptions,
): Promise<LocalPay> {
  const { chain, deployment, storage } = market;
  const { startGateway, startHub } = await import("@conun/pay-node");
  await using parts = new AsyncDisposableStack();
  const folder = parts.adopt(temporaryFolder("conun-pay-"), (one) => one.remove());
  const client = parts.adopt(await clientOf(market, keys.hub, signal), (one) => one.close());
  const hubAt = (port: number) =>
    startHub({
      ...{ client, port, folder: join(folder.path, "hub"), open: true, tillsPerDay: 1000 },
      tokens: [{ address: deployment.token }, { address: dollar }],
      onEvent: (event) => event.type === "problem" && onError(event.error),
    });
  const gatewayAt = (port: number) =>
    startGateway({
      ...{ port, programs, onError, dataDir: join(folder.path, "gateway"), stablecoins: [{ address: dollar }] },
      connection: { rpc: chain.rpc, storage: storage.url, deployment, signer: keys.gateway },
    });
  const [hub, gateway] = await startTogether(parts, signal, [
    () => atUsualPort(hubPort, HUB_PORT, hubAt),
    () => atUsualPort(gatewayPort, GATEWAY_PORT, gatewayAt),
  ]);
  const running = parts.move();
  return { dollar, hub, gateway, stop: () => running.disposeAsync() };
}
