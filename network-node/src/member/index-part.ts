import type { Deployment } from "@conun/contracts";
import { describeError } from "@conun/sdk";
import type { MemberFolder } from "../folder/folder.ts";
import { portsOf } from "../folder/settings.ts";
import type { Logger } from "../log.ts";
import { type Running, type Supervised, supervise } from "./supervise.ts";
import type { Upgrades } from "./upgrades.ts";

type Index = Running & { readonly url: string };

/** Starts a subgraph, and resolves when it has caught up. Throws what says why it cannot run here. */
export type StartIndex = (
  place: { readonly rpc: string; readonly storage: string; readonly port: number; readonly deployment: Deployment },
  signal: AbortSignal,
) => Promise<Index>;

/** A member's index, for which nothing waits: without one, lists come from the chain. */
export interface IndexPart {
  /** Where it answers on this machine; undefined while it does not. */
  url(): string | undefined;
  /** How often it was lost. */
  crashes(): number;
  stop(): Promise<void>;
}

interface IndexOptions {
  readonly start: StartIndex;
  readonly upgrades: Pick<Upgrades, "deployment">;
  /** Resolves when the chain has its contracts. */
  readonly ready: (signal: AbortSignal) => Promise<void>;
  readonly logger: Logger;
}

export function keepIndex(folder: MemberFolder, { start, upgrades, ready, logger }: IndexOptions): IndexPart {
  const ending = new AbortController();
  const { signal } = ending;
  const { rpc, storage, index: port } = portsOf(folder.settings);
  const place = { rpc: `http://127.0.0.1:${rpc}`, storage: `http://127.0.0.1:${storage}`, port };
  let index: Supervised<Index> | undefined;
  const starting = (async () => {
    await ready(signal);
    index = await supervise("index", (signal) => start({ ...place, deployment: upgrades.deployment }, signal), {
      logger,
      signal,
    });
    logger.info("the index has caught up");
  })().catch((error: unknown) => {
    if (!signal.aborted) logger.info(`no index, so lists come from the chain: ${describeError(error).message}`);
  });
  return {
    url: () => index?.current?.url,
    crashes: () => index?.crashes ?? 0,
    async stop() {
      ending.abort();
      await starting;
      await index?.stop();
    },
  };
}
