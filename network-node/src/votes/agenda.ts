// What members have voted on lately. The contract keeps votes, and its events tell what they are for.
import { type Address, type Client, chainError, NOBODY } from "@conun/sdk";
import type { Log, Result } from "ethers";
import { NetworkError } from "../errors.ts";
import { type Invitation, MEMBERS, MembersView, type Tally } from "./contract.ts";
import { keyOf, type Motion } from "./motion.ts";

export interface Agenda {
  /** Motions with votes that hold, the oldest first. */
  readonly open: readonly (Tally & { readonly motion: Motion })[];
  /** Those that have passed in the last two weeks at least. */
  readonly passed: readonly { readonly motion: Motion; readonly block: number }[];
  readonly invitations: readonly Invitation[];
}

/** Seconds for which votes and invitations hold, as in `Members`. */
const TERM = 14 * 86_400;

const TOPICS = ["Voted", "MotionPassed"].map((name) => MEMBERS.getEvent(name)?.topicHash as string);

async function recentLogs({ provider, maxLogRange }: Client, address: Address, signal: AbortSignal): Promise<Log[]> {
  const timeOf = async (block: number): Promise<number> => (await provider.getBlock(block))?.timestamp ?? 0;
  const head = await provider.getBlockNumber();
  const since = (await timeOf(head)) - TERM;
  const pages: Log[][] = [];
  for (let toBlock = head; toBlock > 0 && (await timeOf(toBlock)) >= since; toBlock -= maxLogRange) {
    signal.throwIfAborted();
    const fromBlock = Math.max(0, toBlock - maxLogRange + 1);
    pages.unshift(await provider.getLogs({ address, topics: [TOPICS], fromBlock, toBlock }));
  }
  return pages.flat();
}

function motionIn({ leaving, joining, calls }: Result): Motion {
  return { leaving, joining, calls: Array.from(calls as Result[], ({ to, data }) => ({ to, data })) };
}

export async function readAgenda(client: Client, members: Address, signal: AbortSignal): Promise<Agenda> {
  const logs = await recentLogs(client, members, signal).catch((error: unknown) => {
    throw chainError(error, "Reading the validators' votes");
  });
  const byId = new Map<string, Motion>();
  const passed: { motion: Motion; block: number }[] = [];
  for (const log of logs) {
    const { name, args } = MEMBERS.parseLog(log) as { name: string; args: Result };
    if (name === "Voted") byId.set(args.id, motionIn(args.motion));
    else passed.push({ motion: byId.get(args.id) as Motion, block: log.blockNumber });
  }
  const view = MembersView.byClient(client, members);
  const open = [];
  for (const motion of new Map([...byId.values()].map((one) => [keyOf(one), one])).values()) {
    signal.throwIfAborted();
    const tally = await view.tallyOf(motion).catch((error: unknown) => {
      // One that cannot be made any more is over.
      if (!(error instanceof NetworkError)) throw error;
    });
    if (tally !== undefined && tally.voters.length > 0) open.push({ ...tally, motion });
  }
  const invited = new Set(passed.map(({ motion }) => motion.joining).filter((account) => account !== NOBODY));
  const invitations = await Promise.all([...invited].map((account) => view.invitationOf(account)));
  return { open, passed, invitations: invitations.filter((one) => one !== undefined) };
}
