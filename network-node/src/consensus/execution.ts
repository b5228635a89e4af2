import { createHmac, randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { hexlify, sha256, toQuantity, ZeroHash } from "ethers";
import { type BlockFields, type Head, headOf, returnedFees } from "./head.ts";
import type { Payload, Proposal } from "./payload.ts";
import { Refusal, Rpc } from "./rpc.ts";

export interface ExecutionOptions {
  /** Ports on the loopback interface: of the Engine API, and of JSON-RPC. */
  readonly enginePort: number;
  readonly rpcPort: number;
  /** What geth and this program share. */
  readonly secret: Uint8Array;
  /** Called when a transaction has come that can be mined, while the pool is watched. */
  readonly onPending: () => void;
}

interface Status {
  readonly status: string;
  readonly validationError: string | null;
}

interface Built {
  readonly executionPayload: Payload;
  readonly blobsBundle: { readonly commitments: readonly string[] };
}

/** Milliseconds that geth gets to fill a block: for any, for each transaction that waits, and at most. */
const FILLING = { least: 20, each: 0.15, most: 700 } as const;

function tokenOf(secret: Uint8Array): string {
  const claims = [{ alg: "HS256", typ: "JWT" }, { iat: Math.floor(Date.now() / 1000) }];
  const signed = claims.map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
  return `${signed}.${createHmac("sha256", secret).update(signed).digest("base64url")}`;
}

/** geth, as the consensus drives it by the Engine API. */
export class Execution {
  /** For all that anybody may ask a node. */
  readonly rpc: Rpc;
  readonly #engine: Rpc;
  #subscription: string | undefined;

  static async connect({ enginePort, rpcPort, secret, onPending }: ExecutionOptions): Promise<Execution> {
    const engine = await Rpc.connect(`ws://127.0.0.1:${enginePort}`, { authorization: `Bearer ${tokenOf(secret)}` });
    try {
      const rpc = await Rpc.connect(`ws://127.0.0.1:${rpcPort}`, {}, onPending);
      const execution = new Execution(engine, rpc);
      await execution.watchPool(true);
      return execution;
    } catch (error) {
      engine.close();
      throw error;
    }
  }

  private constructor(engine: Rpc, rpc: Rpc) {
    this.#engine = engine;
    this.rpc = rpc;
  }

  /** Resolves when geth is gone. */
  get closed(): Promise<Error> {
    return Promise.race([this.#engine.closed, this.rpc.closed]);
  }

  async block(which: "latest" | "earliest"): Promise<Head> {
    return headOf(await this.rpc.ask<BlockFields>("eth_getBlockByNumber", which, false));
  }

  /** Turns the calls of `onPending` on or off. geth sends one message for each transaction. */
  async watchPool(isOn: boolean): Promise<void> {
    if (isOn) this.#subscription ??= await this.rpc.ask<string>("eth_subscribe", "newPendingTransactions");
    else if (this.#subscription !== undefined) {
      await this.rpc.ask("eth_unsubscribe", this.#subscription);
      this.#subscription = undefined;
    }
  }

  /** Has geth build a block of the transactions that wait. */
  async build(parent: Head, time: number, maker: string): Promise<Proposal> {
    const waiting = Number((await this.rpc.ask<{ readonly pending: string }>("txpool_status")).pending);
    const attributes = {
      timestamp: toQuantity(time),
      suggestedFeeRecipient: maker,
      withdrawals: returnedFees(parent),
      parentBeaconBlockRoot: ZeroHash,
    };
    // geth does not tell when it has filled a block, and gives an empty one to who asks too early.
    for (let ms = waiting === 0 ? 0 : FILLING.least + waiting * FILLING.each; ; ms *= 3) {
      const id = await this.#choose(parent.hash, { ...attributes, prevRandao: hexlify(randomBytes(32)) });
      await sleep(Math.min(ms, FILLING.most));
      const { executionPayload: payload, blobsBundle } = await this.#engine.ask<Built>("engine_getPayloadV5", id);
      if (waiting > 0 && payload.transactions.length === 0 && ms < FILLING.most) continue;
      return { payload, blobHashes: blobsBundle.commitments.map((one) => `0x01${sha256(one).slice(4)}`) };
    }
  }

  /** Executes a block without making it the head. @returns What is wrong with it, if anything is. */
  async execute({ payload, blobHashes }: Proposal): Promise<string | undefined> {
    try {
      const told = await this.#engine.ask<Status>("engine_newPayloadV4", payload, blobHashes, ZeroHash, []);
      return told.status === "VALID" ? undefined : (told.validationError ?? told.status);
    } catch (error) {
      if (error instanceof Refusal) return error.message;
      throw error;
    }
  }

  /** Makes a block the head, for good. */
  async finalize(hash: string): Promise<void> {
    await this.#choose(hash, null);
  }

  close(): void {
    this.#engine.close();
    this.rpc.close();
  }

  async #choose(hash: string, attributes: object | null): Promise<string | null> {
    const choice = { headBlockHash: hash, safeBlockHash: hash, finalizedBlockHash: hash };
    type Chosen = { readonly payloadStatus: Status; readonly payloadId: string | null };
    const { payloadStatus, payloadId } = await this.#engine.ask<Chosen>(
      "engine_forkchoiceUpdatedV3",
      choice,
      attributes,
    );
    if (payloadStatus.status !== "VALID") throw new Refusal(`geth says ${payloadStatus.status} of the block ${hash}`);
    return payloadId;
  }
}
