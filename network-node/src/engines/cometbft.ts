import { existsSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { writePrivate } from "@conun/sdk/internal/node";
import { stringify } from "smol-toml";
import { IDLE_SECONDS } from "../consensus/clock.ts";
import { dataPath, type MemberFolder } from "../folder/folder.ts";
import { fingerprintOf, publicKeyOf } from "../folder/keys.ts";
import type { Seat } from "../folder/seat.ts";
import { portsOf, type Settings } from "../folder/settings.ts";
import { consensusPeers } from "./addresses.ts";
import type { EngineProcess } from "./process.ts";

export interface CometOptions {
  readonly folder: MemberFolder;
  /** The other members. */
  readonly peers: readonly Seat[];
  readonly run: (args: readonly string[]) => EngineProcess;
}

/** Peers that are not validators, such as nodes that catch up before they join. */
export const FOLLOWERS = 8;

const typed = (type: string, bytes: Buffer) => ({ type: `tendermint/${type}Ed25519`, value: bytes.toString("base64") });
const secretOf = (pair: string) => ({ priv_key: typed("PrivKey", Buffer.from(pair.slice(2), "hex")) });

function configOf(settings: Settings, peers: readonly string[]) {
  const ports = portsOf(settings);
  return {
    moniker: settings.name,
    proxy_app: `tcp://127.0.0.1:${ports.abci}`,
    // A closed network refuses strangers.
    filter_peers: true,
    log_level: "error",
    log_format: "json",
    // "Unsafe" lets this machine have peers dialled.
    rpc: { laddr: `tcp://127.0.0.1:${ports.consensusRpc}`, unsafe: true },
    p2p: {
      laddr: `tcp://${settings.listen}:${ports.consensus}`,
      persistent_peers: peers.join(","),
      // On an open network strangers may follow the chain, and cannot take a member's place among the connections.
      unconditional_peer_ids: peers.map((peer) => peer.split("@")[0]).join(","),
      max_num_inbound_peers: FOLLOWERS,
      persistent_peers_max_dial_period: "5s",
      pex: false,
      addr_book_strict: false,
      allow_duplicate_ip: true,
      flush_throttle_timeout: "10ms",
    },
    consensus: {
      timeout_propose: "3s",
      // The application lets a second pass between blocks.
      timeout_commit: "100ms",
      create_empty_blocks: false,
      create_empty_blocks_interval: `${IDLE_SECONDS}s`,
      // It would end itself at a block from a minute ahead of its clock. Nothing goes by its own time of blocks.
      block_time_tolerance: "87600h",
      peer_gossip_sleep_duration: "50ms",
    },
    // It only ever holds the number of the next block.
    mempool: { max_tx_bytes: 64, size: 16 },
    storage: { discard_abci_responses: true },
    tx_index: { indexer: "null" },
  };
}

/** Starts a member's CometBFT; its application has to listen. */
export async function startComet({ folder, peers, run }: CometOptions): Promise<EngineProcess> {
  const { settings, genesis, keys } = folder;
  const at = (...parts: readonly string[]): string => dataPath(folder, "consensus", ...parts);
  const key = publicKeyOf(keys.consensus);
  const signer = {
    address: fingerprintOf(key).toUpperCase(),
    pub_key: typed("PubKey", key),
    ...secretOf(keys.consensus),
  };
  await writePrivate(at("config", "priv_validator_key.json"), JSON.stringify(signer), true);
  await writePrivate(at("config", "node_key.json"), JSON.stringify(secretOf(keys.consensusPeer)), true);
  await writeFile(at("config", "genesis.json"), JSON.stringify(genesis.consensus));
  await writeFile(at("config", "config.toml"), stringify(configOf(settings, consensusPeers(peers))));
  await mkdir(at("data"), { recursive: true });
  // What it has signed last, so that it never signs twice.
  const signed = at("data", "priv_validator_state.json");
  if (!existsSync(signed)) await writePrivate(signed, JSON.stringify({ height: "0", round: 0, step: 0 }), true);
  return run(["start", "--home", at()]);
}

/** Asks a member's CometBFT something: `status`, `net_info`. */
export async function askComet<T>(settings: Settings, method: string, params: object = {}): Promise<T> {
  const response = await fetch(`http://127.0.0.1:${portsOf(settings).consensusRpc}`, {
    method: "POST",
    body: JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }),
    signal: AbortSignal.timeout(5_000),
  });
  const { result, error } = (await response.json()) as { result: T; error?: { data?: string } };
  if (error !== undefined) throw new Error(`CometBFT refuses ${method}: ${error.data}`);
  return result;
}
