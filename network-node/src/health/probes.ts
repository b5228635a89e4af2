// Single looks at a member's machine, its engines and the other members. What does not answer is left out.

import { statfs } from "node:fs/promises";
import { protocolMismatch } from "@conun/sdk/internal";
import { reachableMembers } from "@conun/sdk/members";
import type { Rpc } from "../consensus/rpc.ts";
import { askComet } from "../engines/cometbft.ts";
import type { Seat } from "../folder/seat.ts";
import { portsOf, type Settings } from "../folder/settings.ts";
import type { Readings } from "./alerts.ts";
import { askMember, askStatus, type Status } from "./status.ts";

export async function readDisk(path: string): Promise<Readings["disk"]> {
  const told = await statfs(path).catch(() => undefined);
  return told && { free: told.bavail * told.bsize, size: told.blocks * told.bsize };
}

export async function readStorage(settings: Settings, signal: AbortSignal): Promise<Readings["storage"]> {
  const told = await askMember(`http://127.0.0.1:${portsOf(settings).storage}/v0/status`, signal);
  const { bytes, quotaBytes } = Object(told) as Partial<NonNullable<Readings["storage"]>>;
  return bytes === undefined || quotaBytes === undefined ? undefined : { bytes, quotaBytes };
}

/** The node ids of its CometBFT's peers. */
export async function readPeerIds(settings: Settings): Promise<string[]> {
  const told = await askComet<{ peers: { node_info: { id: string } }[] }>(settings, "net_info").catch(() => undefined);
  return told?.peers.map(({ node_info }) => node_info.id) ?? [];
}

/** Those of these members with which its CometBFT has a connection. */
export async function readConnected(settings: Settings, seats: readonly Seat[]): Promise<Seat[]> {
  const ids = new Set(await readPeerIds(settings));
  return seats.filter(({ consensusPeer }) => ids.has(consensusPeer.split("@")[0] as string));
}

/** Of the programs that run, which need not be those on the disk. Throws if one does not answer. */
export async function readVersions(settings: Settings, rpc: Rpc): Promise<Status["engines"]> {
  const geth = await rpc.ask<string>("web3_clientVersion");
  const { node_info } = await askComet<{ node_info: { version: string } }>(settings, "status");
  return { geth: /\d+\.\d+\.\d+/.exec(geth)?.[0] ?? geth, cometbft: node_info.version };
}

/** @param block Tells this member's newest. */
export async function readOthers(
  seats: readonly Seat[],
  block: () => number,
  signal: AbortSignal,
): Promise<Readings["others"]> {
  const asking = reachableMembers(seats).map(async (member) => {
    const asked = Date.now() / 1000;
    const status = await askStatus(member, signal);
    if (status === undefined) return [];
    // It has read its clock at some moment between question and answer.
    const moment = Math.min(Math.max(status.time, asked), Date.now() / 1000);
    const mismatch = protocolMismatch(status.protocol, { own: "this validator", peer: member.url });
    return [{ blocks: status.block - block(), seconds: moment - status.time, mismatch }];
  });
  return (await Promise.all(asking)).flat();
}
