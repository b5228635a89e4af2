import { setTimeout as sleep } from "node:timers/promises";
import type { Cafe } from "./cafe.ts";
import { chain } from "./faults/chain.ts";
import { type Fault, pick } from "./faults/fault.ts";
import { keys } from "./faults/keys.ts";
import { kills } from "./faults/kills.ts";
import { machine } from "./faults/machine.ts";
import { network } from "./faults/network.ts";
import type { LogLine } from "./fleet/hub.ts";

/** What ends the hub, and what happens around it: one of each at a time. */
const ENDING: readonly Fault[] = [...kills, ...keys];
const AROUND: readonly Fault[] = [...machine, ...chain, ...network];
const LANES = [ENDING, AROUND];

const PAUSE_SECONDS = 4;
/** Seconds in which the log has to name what happened. */
const TELL_SECONDS = 30;

/** What became of one kind of fault. */
export interface Account {
  times: number;
  /** The first line that named it. */
  said: LogLine | undefined;
}

/** Whether a fault has happened that the log has to name, and did not. */
export function isUnnamed(fault: Fault, { times, said }: Account): boolean {
  return fault.said !== undefined && !fault.mayPass && times > 0 && said === undefined;
}

export interface Direction {
  /** From 0 to 1, the same for the same seed. */
  readonly random: (lane: number) => () => number;
  /** Unix milliseconds after which nothing more begins. */
  readonly until: number;
  readonly tell: (line: string) => void;
}

/** Lets everything go wrong, each thing at least once if there is time, in an order that the seed decides. */
export async function play(cafe: Cafe, direction: Direction): Promise<ReadonlyMap<Fault, Account>> {
  const accounts = new Map<Fault, Account>(LANES.flat().map((fault) => [fault, { times: 0, said: undefined }]));
  await Promise.all(LANES.map((faults, lane) => follow(cafe, faults, direction.random(lane), direction, accounts)));
  // A hub that was down meanwhile cannot name a fault: what it has to name happens again, with nothing beside it.
  const random = direction.random(LANES.length);
  for (const fault of AROUND) {
    const account = accounts.get(fault) as Account;
    if (!isUnnamed(fault, account)) continue;
    await cafe.whole(); // seats wait up to half a minute before they look for a hub that was killed
    const { heard } = await strike(cafe, fault, account, random, direction.tell);
    await heard;
  }
  return accounts;
}

async function follow(
  cafe: Cafe,
  faults: readonly Fault[],
  random: () => number,
  { until, tell }: Direction,
  accounts: ReadonlyMap<Fault, Account>,
): Promise<void> {
  const listening: Promise<void>[] = [];
  let due: readonly Fault[] = [];
  while (Date.now() < until) {
    const mayBe = ({ once = false }: Fault, { times }: Account) => !once || times === 0;
    if (due.length === 0) due = faults.filter((fault) => mayBe(fault, accounts.get(fault) as Account));
    const fault = pick(due, random);
    due = due.filter((one) => one !== fault);
    const { heard } = await strike(cafe, fault, accounts.get(fault) as Account, random, tell);
    listening.push(heard);
    await sleep(PAUSE_SECONDS * 1000 * random());
  }
  await Promise.all(listening);
}

/** Lets a fault happen; `heard` resolves when the log has named it, or has had its time. */
async function strike(
  cafe: Cafe,
  fault: Fault,
  account: Account,
  random: () => number,
  tell: Direction["tell"],
): Promise<{ readonly heard: Promise<void> }> {
  account.times++;
  tell(fault.name);
  const lines = cafe.listen();
  await fault.strike(cafe, random);
  return { heard: fault.said === undefined ? Promise.resolve() : hear(account, fault.said, lines) };
}

/** Waits for the log to name a fault. */
async function hear(account: Account, said: RegExp, lines: () => readonly LogLine[]): Promise<void> {
  for (let second = 0; account.said === undefined && second < TELL_SECONDS; second++) {
    account.said = lines().find((line) => said.test(JSON.stringify(line)));
    if (account.said === undefined) await sleep(1000);
  }
}
