import { membersAbi } from "@conun/contracts";
import { artifactOf } from "@conun/contracts/internal/deploy";
import { concat, hexlify, Interface, id, toQuantity, ZeroAddress } from "ethers";
import { SEAT_CHANGED, type SeatLog, seatChanges } from "../../../network-node/src/consensus/seats.ts";
import { At, type Chain, type Log, type Receipt } from "./chain.ts";

export interface Motion {
  readonly leaving: string;
  readonly joining: string;
  readonly calls: readonly { readonly to: string; readonly data: string }[];
}

export const motion = (parts: Partial<Motion>): Motion => ({
  leaving: ZeroAddress,
  joining: ZeroAddress,
  calls: [],
  ...parts,
});

/** The key that an account's node signs blocks with. */
export const keyOf = (account: string): string => id(account.toLowerCase());

/** A profile as long as those of real members. */
export function profileOf(account: string) {
  const name = account.slice(2, 12).toLowerCase();
  const host = `${name}.computing.university.example.org`;
  const peers = {
    consensusPeer: `${"c".repeat(40)}@${host}:8601`,
    executionPeer: `enode://${"e".repeat(128)}@${host}:8602`,
  };
  return { name, country: "0x4b52", url: `http://${host}:8600`, ...peers };
}

/** Deploys `Members`, with as much gas as a transaction may have (EIP-7825). */
export async function deployMembers(chain: Chain, founders: readonly string[]): Promise<At> {
  const seats = founders.map((account) => ({ account, key: keyOf(account), profile: profileOf(account) }));
  const data = concat([artifactOf("Members").bytecode, new Interface(membersAbi).encodeDeploy([seats])]);
  const hash = await chain.request("eth_sendTransaction", { from: chain.accounts[0], data, gas: toQuantity(2 ** 24) });
  const { contractAddress } = await chain.request<{ contractAddress: string }>("eth_getTransactionReceipt", hash);
  return new At(chain, contractAddress, membersAbi);
}

export async function vote(members: At, from: string, what: Motion): Promise<Receipt> {
  return members.send(from, "vote", what, (await members.call<{ id: string }>("tallyOf", what)).id);
}

export async function seatsOf(members: At): Promise<{ account: string; key: string }[]> {
  const seats = await members.call<{ account: string; key: string }[]>("members");
  return Array.from(seats, ({ account, key }) => ({ account: account.toLowerCase(), key }));
}

/** CometBFT's set of validators, each of power 1. It throws where CometBFT halts (`ValidatorSet.UpdateWithChangeSet`). */
export class Validators {
  readonly keys: Set<string>;

  constructor(keys: readonly string[]) {
    this.keys = new Set(keys);
  }

  /** Takes a block's events, as a member's node hands them on. */
  update(logs: readonly Log[]): void {
    const events = logs.filter(({ topics }) => topics[0] === SEAT_CHANGED) as unknown as SeatLog[];
    const changes = seatChanges(events).map(({ key, isTaken }) => ({ key: hexlify(key), isTaken }));
    if (new Set(changes.map(({ key }) => key)).size < changes.length) throw new Error("a key is named twice");
    for (const { key, isTaken } of changes) {
      if (isTaken) this.keys.add(key);
      else if (!this.keys.delete(key)) throw new Error("a key is removed that does not sign");
    }
    if (this.keys.size === 0) throw new Error("nobody is left");
  }

  /** Whether the nodes with these keys can make a block. */
  decide(running: readonly string[]): boolean {
    return 3 * running.filter((key) => this.keys.has(key)).length > 2 * this.keys.size;
  }
}
