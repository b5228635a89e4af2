import type { Deployment } from "@conun/contracts";
import { deployLocal, deployLocalEconomy, type LocalSaleOptions } from "@conun/contracts/deploy";
import { httpProvider, parametersOf, withInstantBlocks } from "@conun/contracts/internal/deploy";
import { type Address, createClient, transfer } from "@conun/sdk";
import { createStorageService, type StorageService } from "@conun/storage-node";
import { HDNodeWallet, JsonRpcProvider, Mnemonic } from "ethers";
import { cliError } from "../errors.ts";
import { type Chain, startChain } from "./anvil.ts";
import { temporaryFolder } from "./folder.ts";

/** So much that the disk is the limit. */
const DISK_QUOTA_BYTES = 1000 * 2 ** 30;

/** A market on this machine: chain, contracts, storage. */
export interface LocalMarket {
  readonly chain: Chain;
  readonly deployment: Deployment;
  readonly storage: StorageService;
  /** One of the chain's funded accounts; account 0 deployed the contracts and holds all CON. */
  account(index: number): HDNodeWallet;
  /** Sends CON from the holder of the supply. */
  give(to: string, amount: bigint): Promise<void>;
  /** Sends the chain's own coin, in wei, from the same account. */
  giveCoins(to: string, amount: bigint): Promise<void>;
  pass(seconds: number): Promise<void>;
  /** Has each transaction mined at once while something is set up that takes many; they wait for the next second else. */
  setUp<T>(work: () => Promise<T>): Promise<T>;
  stop(): Promise<void>;
}

/** What workers are hired for, here or on another network. */
export type Workplace = Pick<LocalMarket, "deployment" | "give" | "giveCoins" | "setUp"> & {
  readonly chain: Pick<Chain, "rpc">;
  readonly storage: Pick<StorageService, "url">;
  /** The deployment now, on a network that can be upgraded. */
  readonly latest?: () => Deployment;
};

export interface LocalMarketOptions {
  /** Port of the chain; 0 (the default) takes any free one. */
  readonly port?: number;
  /** HTTP port of the storage service; 0 (the default) takes any free one. */
  readonly storagePort?: number;
  /** Keeps stored content in a temporary folder instead of in memory, for container images. */
  readonly storesOnDisk?: boolean;
  /** Has a sale, locked CON and votes as well; what the sale differs in from that of the local chain. */
  readonly sale?: LocalSaleOptions;
  /** Seconds for which a slash rests at least; as on the local chain if left out. */
  readonly quarantine?: number;
  /** The market's `minWindow` in seconds; that of a test chain if left out. */
  readonly minWindow?: number;
  readonly signal: AbortSignal;
}

/** Seconds of both sides' clocks in a game: nobody is silent here, and both compute on one machine, which may be busy. */
const CLOCKS = { answerFloor: 120, gameFloor: 240 } as const;

const PATH = "m/44'/60'/0'/0/";

/** Starts a market on this machine; all of it listens on the loopback interface only, and nothing outlasts it. */
export async function startLocalMarket(options: LocalMarketOptions): Promise<LocalMarket> {
  return startMarketOn(await startChain({ port: options.port ?? 0, signal: options.signal }), options);
}

/** As {@link startLocalMarket}, on a chain that signs for its first account. The chain ends with the market. */
export async function startMarketOn(chain: Chain, options: Omit<LocalMarketOptions, "port">): Promise<LocalMarket> {
  const { local } = parametersOf;
  const { signal, quarantine = local.quarantine, minWindow = local.chainParameters.minWindow } = options;
  await using started = new AsyncDisposableStack();
  started.defer(() => chain.stop());
  const folder = options.storesOnDisk ? temporaryFolder("conun-storage-") : undefined;
  started.defer(() => folder?.remove());
  const storage = createStorageService({
    dataDir: folder?.path ?? null,
    httpPort: options.storagePort ?? 0,
    quotaBytes: folder && DISK_QUOTA_BYTES,
    keeper: true,
    compress: false,
    relay: () => ({ rpc: chain.rpc, deployment }),
  });
  const starting = startStorage(storage);
  started.defer(() => starting.catch(() => undefined).then(() => storage.stop()));
  const gameParameters = { ...local.gameParameters, ...CLOCKS };
  const parameters = { ...local, chainParameters: { ...local.chainParameters, minWindow }, gameParameters, quarantine };
  const [base] = await Promise.all([deployLocal(chain.rpc, { parameters, signal }), starting]);
  const { sale } = options;
  const deployment: Deployment =
    sale === undefined ? base : await deployLocalEconomy(chain.rpc, base, { ...sale, signal });
  const mnemonic = Mnemonic.fromPhrase(chain.mnemonic);
  const account = (index: number) => HDNodeWallet.fromMnemonic(mnemonic, PATH + index);
  const holder = await createClient({ rpc: chain.rpc, deployment, signer: account(0), signal });
  started.defer(() => holder.close());
  const give = async (to: string, amount: bigint) => {
    await transfer(holder, { to: to as Address, amount, signal });
  };
  const giveCoins = async (to: string, amount: bigint) => {
    await holder.tx?.send({ to: to as Address, data: "0x", value: amount, kind: "gas" }, { signal });
  };
  const pass = async (seconds: number) => {
    const node = new JsonRpcProvider(chain.rpc, chain.chainId, { staticNetwork: true });
    try {
      await node.send("evm_increaseTime", [seconds]);
      await node.send("evm_mine", []);
    } finally {
      node.destroy();
    }
  };
  const setUp = <T>(work: () => Promise<T>) => withInstantBlocks(httpProvider(chain.rpc, signal), work);
  const all = started.move();
  return { chain, deployment, storage, account, give, giveCoins, pass, setUp, stop: () => all.disposeAsync() };
}

async function startStorage(storage: StorageService): Promise<void> {
  try {
    await storage.start();
  } catch (cause) {
    throw cliError("STORAGE_NOT_STARTED", "The storage service did not start.", { cause });
  }
}
