// What a client can send to a validator on this machine, for tests and benchmarks of its limits.
import { randomBytes } from "node:crypto";
import { type Agent, type IncomingMessage, request } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { Wallet } from "ethers";
import { guard } from "../../../cli/src/local/guard.ts";
import { locate } from "../../src/engines/find.ts";
import { startGeth } from "../../src/engines/geth.ts";
import { newAdminSocket } from "../../src/engines/geth-admin.ts";
import { startProcess } from "../../src/engines/process.ts";
import type { MemberFolder } from "../../src/folder/folder.ts";
import { newKeys } from "../../src/folder/keys.ts";
import { LEAST_TIP } from "../../src/founding/rehearsal.ts";
import { membersHere } from "./network.ts";

export const call = (method: string, ...params: unknown[]) => ({ jsonrpc: "2.0", id: 1, method, params });

/** Code that loops until its gas is gone. */
export const LOOP = "0x5b5f56";
/** Code that logs 1 MiB of zeros, for ten million gas. */
export const LOG_A_MIB = "0x621000005fa0";

export interface Sending {
  /** Another loopback address to connect from; macOS has only one. */
  readonly from?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly agent?: Agent;
  readonly method?: string;
}

/** Resolves when the response begins. Without a body it is a GET. */
export function send(url: string, body?: string | Buffer, { from, ...more }: Sending = {}): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    request(url, { method: body === undefined ? "GET" : "POST", localAddress: from, ...more }, resolve)
      .on("error", reject)
      .end(body);
  });
}

export async function ask(url: string, body: unknown, sending?: Sending) {
  return JSON.parse(await text(await send(url, JSON.stringify(body), sending)));
}

/** A transaction at the lowest tip, to its own sender unless `fields` say otherwise. */
export function sign(wallet: Wallet, chainId: number, nonce: number, fields: object = {}): Promise<string> {
  const fees = { maxPriorityFeePerGas: LEAST_TIP, maxFeePerGas: 10n ** 10n };
  return wallet.signTransaction({ type: 2, chainId, nonce, to: wallet.address, gasLimit: 21_000, ...fees, ...fields });
}

/** Fields of a transaction with 120 kB of random data. */
export const bulky = () => ({ data: `0x${randomBytes(120_000).toString("hex")}`, gasLimit: 4_900_000 });

/** A geth with keys of its own that dials a network's founders. Its log of connections is `geth.log` in `path`. */
export async function startStrangerGeth(network: MemberFolder, path: string) {
  const settings = { ...network.settings, port: (await membersHere(1))[0]?.port as number };
  const options = { name: "geth", log: join(path, "geth.log"), guard } as const;
  const run = (args: readonly string[]) =>
    startProcess(locate("geth") as string, args[0] === "init" ? args : [...args, "--log.vmodule=p2p/*=5"], options);
  const folder = { ...network, path, settings, keys: newKeys() };
  return (await startGeth({ folder, peers: network.genesis.founders, admin: newAdminSocket(), run })).geth;
}
