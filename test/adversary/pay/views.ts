import type { Channel, Line } from "../../lib/pay-papers.ts";
import type { Scene } from "../world/scene.ts";
import { DOLLAR, papers } from "./cast.ts";

export interface Account {
  readonly covered: bigint;
  readonly paid: bigint;
  readonly endsAt: number;
}

export async function accountOf(scene: Scene, line: Line): Promise<Account> {
  const account = await scene.read<Record<keyof Account, bigint>>("lines.accounts", papers.lineId(line));
  return { ...account, endsAt: Number(account.endsAt) };
}

export const balanceOf = (scene: Scene, holder: string): Promise<bigint> => scene.read("dollar.balanceOf", holder);

export async function stateOf(scene: Scene, channel: Channel) {
  const id = papers.channelId(channel);
  const state = await scene.read<{ balance: bigint; totalClaimed: bigint }>("channels.channels", id);
  const { amount, initiatedAt } = await scene.read<Record<"amount" | "initiatedAt", bigint>>(
    "channels.pendingWithdrawals",
    id,
  );
  return { ...state, leaving: amount, leavesAt: Number(initiatedAt) + channel.withdrawDelay };
}

/** What a receiver has claimed, and not had yet. */
export async function unsettledOf(scene: Scene, receiver: unknown): Promise<bigint> {
  const sums = await scene.read<Record<"totalClaimed" | "totalSettled", bigint>>(
    "channels.receivers",
    receiver,
    DOLLAR,
  );
  return sums.totalClaimed - sums.totalSettled;
}

/** What each contract that keeps money holds beyond what its own books say that it owes. */
export async function reservesOf(scene: Scene): Promise<[contract: string, reserve: bigint][]> {
  async function sum(event: string, field: string, owed: (one: unknown) => Promise<bigint>): Promise<bigint> {
    let total = 0n;
    for (const one of new Set(scene.events.get(event)?.map(({ about }) => about[field]))) total += await owed(one);
    return total;
  }
  const read = <K extends string>(view: string, id: unknown) => scene.read<Record<K, bigint>>(view, id);
  const unclaimed = (id: unknown) =>
    read<"balance" | "totalClaimed">("channels.channels", id).then((one) => one.balance - one.totalClaimed);
  const debts = {
    channels:
      (await sum("Deposited", "channelId", unclaimed)) +
      (await sum("Deposited", "receiver", (one) => unsettledOf(scene, one))),
    lines: await sum("LineCovered", "line", (id) =>
      read<"covered" | "paid">("lines.accounts", id).then((one) => one.covered - one.paid),
    ),
    escrow: await sum("PaymentAuthorized", "paymentInfoHash", (id) =>
      read<"capturableAmount">("escrow.paymentState", id).then((one) => one.capturableAmount),
    ),
  };
  const reserves: [string, bigint][] = [];
  for (const [name, debt] of Object.entries(debts))
    reserves.push([`contract ${name}`, (await balanceOf(scene, scene.contracts.address(name))) - debt]);
  return reserves;
}
