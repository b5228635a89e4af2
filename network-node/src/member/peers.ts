// Whom a member's engines talk to, while they run.
import { hexlify } from "ethers";
import { consensusPeers, executionPeers } from "../engines/addresses.ts";
import { askComet } from "../engines/cometbft.ts";
import { askGethAdmin } from "../engines/geth-admin.ts";
import type { Seat } from "../folder/seat.ts";
import type { Settings } from "../folder/settings.ts";

/**
 * Has both engines dial members that came or moved, and keep room for them among their connections.
 *
 * @param admin The socket of geth's administration.
 * @returns What to call with the other members, whenever they may have changed.
 */
export function peerKeeper(settings: Settings, admin: string, first: readonly Seat[]) {
  let known = first;
  return async (seats: readonly Seat[]): Promise<void> => {
    const peers = consensusPeers(seats);
    if (peers.join() !== consensusPeers(known).join()) {
      // All of them: the list takes the last one's place. The answer may wait for a name that does not resolve.
      void askComet(settings, "dial_peers", { peers, persistent: true, unconditional: true }).catch(() => undefined);
    }
    const [before, now] = [executionPeers(known), executionPeers(seats)];
    for (const enode of before.filter((one) => !now.includes(one))) {
      for (const method of ["admin_removeTrustedPeer", "admin_removePeer"]) await askGethAdmin(admin, method, enode);
    }
    for (const enode of now.filter((one) => !before.includes(one))) {
      for (const method of ["admin_addTrustedPeer", "admin_addPeer"]) await askGethAdmin(admin, method, enode);
    }
    known = seats;
  };
}

interface ConsensusState {
  readonly round_state: { readonly height: string };
  readonly peers: readonly { node_address: string; peer_state: { round_state: { height: string } } }[];
}

/** Blocks by which members differ while they decide together. */
const IN_STEP = 2;

/**
 * Whether a member's CometBFT is connected to others, and at their block. Half of them are enough: one that is voted out
 * could else keep all from answering, by a height that it makes up.
 */
export async function isInStep(settings: Settings, others: readonly Seat[]): Promise<boolean> {
  const { round_state: own, peers } = await askComet<ConsensusState>(settings, "dump_consensus_state");
  const idOf = (address: string) => address.split("@")[0];
  const heights = peers
    .filter((peer) => others.some(({ consensusPeer }) => idOf(consensusPeer) === idOf(peer.node_address)))
    .map((peer) => Number(peer.peer_state.round_state.height))
    .filter((height) => height > 0);
  const level = heights.filter((height) => height <= Number(own.height) + IN_STEP);
  return level.length > 0 && 2 * level.length >= heights.length;
}

/** The public key that a member's CometBFT signs blocks with. */
export async function runningKey(settings: Settings): Promise<string> {
  const status = await askComet<{ validator_info: { pub_key: { value: string } } }>(settings, "status");
  return hexlify(Buffer.from(status.validator_info.pub_key.value, "base64"));
}
