import { setTimeout as sleep } from "node:timers/promises";
import { iJobMarketAbi } from "@conun/contracts/internal";
import type { Job, JobState } from "@conun/sdk";
import { Interface, type Transaction } from "ethers";
import type { Cafe } from "./cafe.ts";
import { callOf } from "./fleet/endpoint.ts";
import { OUTPUT, unpaidOf } from "./fleet/stream.ts";

/** What must never be: with its bond, its work or its pay a worker would pay for each. */
const LOSSES = ["AssignmentExpired", "AssignmentReleased", "AssignmentRefuted"] as const;
const MARKET = new Interface(iJobMarketAbi);

/** Waits until all batches of jobs are paid. @returns Jobs of which some are not. */
export async function waitForPay(jobs: readonly Job[], seconds: number): Promise<readonly Job[]> {
  const end = Date.now() + seconds * 1000;
  for (let open = jobs; ; await sleep(1000)) {
    open = await unpaidOf(open);
    if (open.length === 0 || Date.now() > end) return open;
  }
}

/** What the chain says after all. @param unpaid Jobs that are not done. @returns Everything that is wrong. */
export async function reckon(cafe: Cafe, unpaid: readonly Job[]): Promise<readonly string[]> {
  const { endpoint, hubs, owner, requester, stream } = cafe;
  const wrong = hubs.flatMap(({ accidents }) => accidents);
  for (const job of stream.jobs) {
    const state = await job.state();
    for (const event of state.timeline) {
      if (LOSSES.some((name) => name === event.name)) wrong.push(`${event.name} in job ${job.id}`);
    }
    if (unpaid.includes(job)) wrong.push(`job ${job.id} is not paid: ${describe(state)}`);
    else wrong.push(...(await miscomputed(job)), ...(await unbalanced(job, state)));
  }
  const lost = await owner.lost();
  if (lost !== 0n) wrong.push(`the owner lost ${lost} units of stake`);
  const { market, registry } = await requester.solvency();
  if (market.delta !== 0n || registry.delta !== 0n) wrong.push("the contracts hold something else than they owe");
  return [...wrong, ...wronglyOut(cafe), ...twiceCommitted(endpoint.signed.values())];
}

/** Seats that were put out though they have never computed wrongly. */
function wronglyOut({ hubs, seats }: Cafe): readonly string[] {
  const named = hubs.flatMap(({ log }) => [...log.matchAll(/the fleet node (\S+) computed a wrong result/g)]);
  return named.flatMap(([, name = ""]) => (seats.suspects.has(name) ? [] : [`${name} was right, and is out`]));
}

function describe({ batches }: JobState): string {
  return [...batches.values()].map(({ batch, status }) => `${batch} ${status}`).join(", ");
}

/** A wrong result that was shown is a bond for whoever looks, though nobody does here. */
async function miscomputed(job: Job): Promise<readonly string[]> {
  const { length } = (await job.gather()).filter(({ output }) => Buffer.from(output).toString() !== OUTPUT);
  return length === 0 ? [] : [`job ${job.id}: ${length} wrong outputs were shown`];
}

/** Closes a job that is done: each result has to be paid, and the rest of its money to come back. */
async function unbalanced(job: Job, { timeline }: JobState): Promise<readonly string[]> {
  const wrong: string[] = [];
  const count = (name: string) => timeline.filter((event) => event.name === name).length;
  const [revealed, paid] = [count("ResultRevealed"), count("AssignmentPaid")];
  if (revealed !== paid) wrong.push(`job ${job.id}: ${revealed} results revealed, ${paid} paid`);
  // No fork comes any more.
  const { funded, refunded, spent } = (await job.settle({ confirmations: 1 })).receipt;
  const assignments = [...(await job.state()).batches.values()].flatMap((batch) => batch.assignments);
  if (assignments.some(({ withheld }) => withheld)) wrong.push(`job ${job.id}: pay is still withheld`);
  if (spent + refunded !== funded) wrong.push(`job ${job.id}: ${funded - spent - refunded} wei are missing`);
  return wrong;
}

/** Places for which more than one commitment was ever signed, on chain or not. */
function twiceCommitted(transactions: Iterable<Transaction>): readonly string[] {
  const seen = new Map<string, Set<string>>();
  for (const { data, from } of transactions) {
    const call = callOf(data);
    if (call !== "claimFreeAndCommit" && call !== "commit") continue;
    const [job, claims] = MARKET.decodeFunctionData(call, data) as unknown as [unknown, readonly Claim[]];
    for (const { batch, slot, turn = 0n, commitment } of claims) {
      const key = `${from} ${job} ${batch}/${slot}/${turn}`;
      seen.set(key, (seen.get(key) ?? new Set()).add(commitment));
    }
  }
  return [...seen].filter(([, { size }]) => size > 1).map(([key]) => `committed to twice: ${key}`);
}

interface Claim {
  readonly batch: bigint;
  readonly slot: bigint;
  readonly turn?: bigint;
  readonly commitment: string;
}
