import { con, createClient, storageSource } from "@conun/sdk";
import { httpStorage } from "@conun/sdk/storage";
import { type HDNodeWallet, parseEther, type Wallet } from "ethers";
import { type CrewOptions, hireCrew } from "./crew.ts";
import { deny } from "./denial.ts";
import { Forger, firstHalf } from "./forger.ts";
import type { Workplace } from "./market.ts";
import type { Running } from "./together.ts";

/** CON that a forger stakes: enough to be refuted many times. */
const STAKE = con("1000");
/** Coins of its owner, for bonds and gas of games. */
const COINS = parseEther("100");

export interface ForgerOptions extends Pick<CrewOptions, "signal" | "path" | "containers"> {
  /** Hears why a move in a game failed. */
  readonly onError: (error: unknown) => void;
  /** The owners' operator keys, in their order; new ones if left out. */
  readonly operators?: readonly Wallet[];
}

/** Starts a forger for each owner. They take any program of jobs whose results are judged, and stand by what they say. */
export async function startForgers(
  market: Workplace,
  owners: readonly HDNodeWallet[],
  { signal, onError, path, containers, operators = [] }: ForgerOptions,
): Promise<Running> {
  await using stage = new AsyncDisposableStack();
  const { chain, deployment, storage } = market;
  const forgers = owners.map((owner) => ({ owner, forger: new Forger(firstHalf) }));
  for (const { address } of owners) await market.giveCoins(address, COINS);
  const applicants = forgers.map(({ owner, forger }, at) => ({
    owner,
    operator: operators[at],
    modules: forger.modules,
    // Container jobs have no resolver, so they need the other stake.
    ...(containers === undefined && { proofs: STAKE }),
  }));
  // What an honest worker would have to say of its lost games is nobody's concern.
  const crew = await hireCrew(market, applicants, { logLevel: "silent", path, containers, signal });
  stage.defer(() => crew.stop());
  for (const { owner, forger } of forgers) {
    const client = await createClient({ rpc: chain.rpc, deployment, signer: owner, signal });
    stage.defer(() => client.close());
    const source = storageSource(client, { storage: httpStorage({ url: storage.url }), providers: [] });
    const over = new AbortController();
    const denying = deny(client, forger, source, over.signal, onError).catch((error: unknown) => {
      if (!over.signal.aborted) onError(error);
    });
    stage.defer(async () => {
      over.abort();
      await denying;
    });
  }
  const all = stage.move();
  return { stop: () => all.disposeAsync() };
}
