import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, rename, rm, writeFile } from "node:fs/promises";
import { writePrivate } from "@conun/sdk/internal/node";
import { stringify } from "smol-toml";
import { dataPath, type MemberFolder } from "../folder/folder.ts";
import type { Seat } from "../folder/seat.ts";
import { portsOf } from "../folder/settings.ts";
import { LEAST_TIP } from "../founding/rehearsal.ts";
import { LIMITS } from "../gateway/limits.ts";
import { executionPeers } from "./addresses.ts";
import type { EngineProcess } from "./process.ts";

export interface GethOptions {
  readonly folder: MemberFolder;
  /** The other members. */
  readonly peers: readonly Seat[];
  /** Where it is to listen for its administration. */
  readonly admin: string;
  readonly run: (args: readonly string[]) => EngineProcess;
}

/** Starts a member's geth. @returns It, and the secret of its Engine API. */
export async function startGeth(options: GethOptions): Promise<{ geth: EngineProcess; secret: Buffer }> {
  const { folder, peers, admin, run } = options;
  const { settings, genesis, keys } = folder;
  const at = (name: string): string => dataPath(folder, "execution", name);
  const ports = portsOf(settings);
  await mkdir(at(""), { recursive: true });
  if (!existsSync(at("genesis.json"))) {
    await writeFile(at("genesis.new"), JSON.stringify(genesis.execution));
    const init = run(["init", "--datadir", at(""), at("genesis.new")]);
    const end = await init.ended;
    if (!end.message.includes("(exit code 0)")) throw end;
    await rename(at("genesis.new"), at("genesis.json"));
  }
  const secret = randomBytes(32);
  await writePrivate(at("engine.secret"), secret.toString("hex"), true);
  await writePrivate(at("peer.key"), keys.executionPeer.slice(2), true);
  const enodes = executionPeers(peers);
  const P2P = {
    ...{ ListenAddr: `${settings.listen}:${ports.execution}`, StaticNodes: enodes, TrustedNodes: enodes },
    // All places are for peers that it dials, so it accepts only the trusted ones: the validators.
    DialRatio: 1,
  };
  // The journal of local transactions, which earlier releases let anybody fill.
  await rm(at("geth/transactions.rlp"), { force: true });
  await writeFile(at("config.toml"), stringify({ Node: { P2P } }));
  const flags = {
    config: at("config.toml"),
    datadir: at(""),
    networkid: genesis.deployment.chainId,
    nodekey: at("peer.key"),
    nat: "none",
    ipcpath: admin,
    // Blocks come by the consensus; peers bring transactions.
    syncmode: "full",
    "authrpc.addr": "127.0.0.1",
    "authrpc.port": ports.engine,
    "authrpc.jwtsecret": at("engine.secret"),
    ...{ "http.addr": "127.0.0.1", "http.port": ports.rpc, "http.api": "eth,net,web3,txpool" },
    ...{ "ws.addr": "127.0.0.1", "ws.port": ports.rpc, "ws.api": "eth,net,web3,txpool" },
    "miner.gaslimit": Number(genesis.execution.gasLimit),
    "miner.gasprice": LEAST_TIP,
    "miner.recommit": "500ms",
    "txpool.pricelimit": LEAST_TIP,
    // Otherwise every transaction from a client is kept outside the pool's limits until it is mined.
    "txpool.nolocals": true,
    "txpool.lifetime": "10m",
    // A full pool drops transactions that it has accepted, and their senders' later ones then wait behind the gap.
    "txpool.globalslots": 10_240,
    "txpool.globalqueue": 256,
    // A blob transaction is evicted as it arrives, so none is ever built into a block.
    "blobpool.datacap": 1,
    // One client's high tips must not raise the tip that others are quoted. The base fee handles congestion.
    "gpo.maxprice": LEAST_TIP,
    "rpc.gascap": LIMITS.callGas,
    "rpc.evmtimeout": `${LIMITS.evmSeconds}s`,
    // All of them, so that old receipts and events are found.
    "history.transactions": 0,
    cache: 256,
    // Prefetching executes each block twice, to save disk reads that a state of this size does not need.
    "cache.noprefetch": true,
    // It would end itself where little disk is left, and no member gains by that: alerts tell it earlier.
    "datadir.minfreedisk": 0,
    // Errors, and warnings except those of `rpc`, which repeats each failed call in the client's own words.
    verbosity: 1,
    "log.vmodule": ["cmd", "core", "eth", "ethdb", "miner", "node", "p2p", "triedb"]
      .map((part) => `${part}/*=2`)
      .join(),
  };
  const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
  return { geth: run([...args, "--http", "--ws", "--nodiscover"]), secret };
}
