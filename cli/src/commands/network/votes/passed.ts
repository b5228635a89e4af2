// What follows the vote by which a motion about seats has passed.
import { setTimeout as sleep } from "node:timers/promises";
import { type Address, CON } from "@conun/sdk";
import type { TransactionManager } from "@conun/sdk/internal";
import { conText } from "../../../output/output.ts";
import { nameOf, type Voter } from "./voter.ts";

/** Blocks within which nodes that run have answered a roll call. */
const ANSWERING_BLOCKS = 6;
/** A key signs one block more after the one that ends its seat. */
const LAST_BLOCKS = 2;
/** Milliseconds for which blocks are waited for. */
const PATIENCE_MS = 60_000;

/** Gives a newcomer coins for gas, unless it has some: one, or a tenth of the voter's. */
export async function welcome({ client, account, signal }: Voter, newcomer: Address): Promise<string> {
  const invited =
    "The invitation is valid for two weeks; it joins the validator set automatically once its node has caught up.";
  const [own, its] = await Promise.all([client.provider.getBalance(account), client.provider.getBalance(newcomer)]);
  const value = own / 10n < CON ? own / 10n : CON;
  if (2n * its >= value) return invited;
  await (client.tx as TransactionManager).send({ to: newcomer, data: "0x", value, kind: "welcome" }, { signal });
  return `${invited} It was sent ${conText(value)} for gas.`;
}

/** Waits for some blocks, or until something is so. @returns Whether the blocks came, or it is so. */
async function within({ client, signal }: Voter, blocks: number, isSo = async () => false): Promise<boolean> {
  const [last, end] = [(await client.provider.getBlockNumber()) + blocks, performance.now() + PATIENCE_MS];
  while (!(await isSo()) && (await client.provider.getBlockNumber()) < last) {
    if (performance.now() > end) return false;
    await sleep(client.pollingMs, undefined, { signal }).catch(() => signal.throwIfAborted());
  }
  return true;
}

/** Says for whom a removal waits. */
export async function waitingText(voter: Voter): Promise<string> {
  const areCalled = await Promise.all(voter.seats.map(({ account }) => voter.view.isCalled(account)));
  const silent = voter.seats.filter((_, place) => areCalled[place]).map(({ account }) => nameOf(voter, account));
  return `the chain would halt without it until more validators are running; no answer from ${silent.join(", ")}`;
}

/** Waits until a member's seat is given up, and its node not needed. */
export async function seeOff(voter: Voter, leaving: Address): Promise<string> {
  const name = nameOf(voter, leaving);
  const isGone = async () => (await voter.view.seats()).every(({ account }) => account !== leaving);
  voter.out.note("the motion has passed; checking that the other validators are running");
  await within(voter, ANSWERING_BLOCKS, isGone);
  if (!(await isGone()))
    return `${name} remains a validator for now: ${await waitingText(voter)}. The removal expires after a day.`;
  const isFree = await within(voter, LAST_BLOCKS);
  return `${name} is no longer a validator; its node ${isFree ? "can be stopped" : "is needed until block production resumes"}.`;
}
