import type { Address, AllotmentId, Client, JobSpec } from "@conun/sdk";
import type { PastJob } from "@conun/sdk/internal";
import type { Deposit, Holdings, JobMoney } from "../core/holdings.ts";
import { reader } from "./conun.ts";
import { either, graph } from "./graph.ts";
import { network } from "./network.ts";
import { readChannelCon } from "./pay/channel-con.ts";
import { readRefutations } from "./refutations.ts";
import { registryLog } from "./registry-log.ts";

/** Jobs that are looked through for money, the newest. */
const MOST_JOBS = 100;
/** Of them such with money in them that are looked at on the chain. */
const MOST_OPEN = 20;

/** Numbers of what there may be; what is there now is read from the chain. */
interface Numbers {
  readonly leaving: readonly bigint[];
  readonly machines: readonly { readonly id: AllotmentId; readonly operator: string }[];
}

/** Where somebody's CON is. The amounts are those of the chain at this moment, however far a subgraph is behind. */
export async function readHoldings(address: Address, signal: AbortSignal): Promise<Holdings> {
  const [conun, sdk] = await Promise.all([reader(), import("@conun/sdk")]);
  const { client } = conun;
  const [free, earned, prepaid, coins, head, jobs, deposit, refutations, channels] = await Promise.all([
    sdk.getBalance(client, { address, signal }),
    sdk.getCredit(client, { owner: address, signal }),
    sdk.getPrepaid(client, { requester: address, signal }),
    client.provider.getBalance(address),
    client.provider.getBlock("latest"),
    conun.history.jobs({ requester: address, first: MOST_JOBS, signal }),
    readDeposit(client, address, signal),
    readRefutations(client, address, signal),
    readChannelCon(client, address, signal),
  ]);
  const now = head?.timestamp ?? 0;
  const open = jobs.jobs.filter(({ funded, spent, refunded }) => funded > spent + refunded).slice(0, MOST_OPEN);
  const money = await Promise.all(open.map((job) => moneyOf(client, job, now, signal)));
  return { free, channels, earned, prepaid, coins, now, deposit, refutations, jobs: money };
}

async function readDeposit(client: Client, owner: Address, signal: AbortSignal): Promise<Deposit> {
  const [sdk, economy, numbers] = await Promise.all([
    import("@conun/sdk"),
    import("@conun/sdk/economy"),
    either(
      () => numbersOfGraph(owner.toLowerCase(), signal),
      () => numbersOfLog(client, owner, signal),
    ),
  ]);
  const hasRewards = client.deployment.rewards !== undefined;
  const [{ stake, allotted }, { unbonding }, leaving, machines, rewards] = await Promise.all([
    sdk.getAccount(client, { owner, signal }),
    sdk.getRegistryConstants(client, { signal }),
    Promise.all(
      numbers.leaving.map(async (id) => {
        const { units, readyAt } = await sdk.getUnbonding(client, { owner, unbondingId: id, signal });
        return { id, readyAt, amount: sdk.fromUnits(units) };
      }),
    ),
    Promise.all(
      numbers.machines.map(async ({ id, operator }) => {
        const { units, reserved } = await sdk.getAllotment(client, { allotmentId: id, signal });
        return { id, operator, amount: sdk.fromUnits(units), held: sdk.fromUnits(reserved) };
      }),
    ),
    hasRewards ? economy.getClaimableRewards(client, { owner, signal }) : [],
  ]);
  return {
    whole: sdk.fromUnits(stake),
    given: sdk.fromUnits(allotted),
    wait: Number(unbonding),
    leaving: leaving.filter(({ amount }) => amount > 0n),
    machines: machines.filter(({ amount }) => amount > 0n),
    rewards,
  };
}

interface Rows {
  readonly unbondings: readonly { readonly number: string }[];
  readonly allotments: readonly { readonly number: string; readonly operator: { readonly id: string } }[];
}

async function numbersOfGraph(owner: string, signal: AbortSignal): Promise<Numbers> {
  const { unbondings, allotments } = await graph<Rows>(
    `($owner: String!) {
      unbondings(where: { owner: $owner, withdrawnAt: null }, first: 100) { number }
      allotments(where: { owner: $owner, amount_gt: 0 }, first: 200) { number operator { id } }
    }`,
    { owner },
    signal,
  );
  return {
    leaving: unbondings.map(({ number }) => BigInt(number)),
    machines: allotments.map(({ number, operator }) => ({ id: Number(number) as AllotmentId, operator: operator.id })),
  };
}

async function numbersOfLog(client: Client, owner: Address, signal: AbortSignal): Promise<Numbers> {
  const names = ["UnbondingStarted", "UnbondingWithdrawn", "OperatorAuthorised"] as const;
  const events = await registryLog(client, { owner, names }, signal);
  const leaving = new Set<bigint>();
  const machines = new Map<AllotmentId, string>();
  for (const event of events) {
    if (event.name === "UnbondingStarted") leaving.add(event.unbondingId);
    else if (event.name === "UnbondingWithdrawn") leaving.delete(event.unbondingId);
    else if (event.name === "OperatorAuthorised") machines.set(event.allotmentId, event.operator);
  }
  return { leaving: [...leaving], machines: [...machines].map(([id, operator]) => ({ id, operator })) };
}

/** Specifications never change: each is asked for once. */
const specs = new Map<string, JobSpec>();

async function specOf(client: Client, { id: jobId, block: fromBlock }: PastJob, signal: AbortSignal): Promise<JobSpec> {
  const { getJobSpec } = await import("@conun/sdk");
  const key = `${network().id} ${jobId}`;
  const spec = specs.get(key) ?? (await getJobSpec(client, { jobId, fromBlock, signal })).spec;
  specs.set(key, spec);
  return spec;
}

async function moneyOf(client: Client, job: PastJob, now: number, signal: AbortSignal): Promise<JobMoney> {
  const { getJob, getRefundable, NOBODY } = await import("@conun/sdk");
  const { id, block, requester: payer, name, pool } = job;
  const isWorkedOff = job.settledBatches + job.refundedBatches === job.batches;
  const [spec, { free, reserved: held }] = await Promise.all([
    specOf(client, job, signal),
    getJob(client, { jobId: id, signal }),
  ]);
  const back = job.closed ? await getRefundable(client, { spec, payer, signal }) : free;
  const isOver = job.closed || isWorkedOff || now >= Number(spec.postingDeadline);
  return { id, block, name, pool, isProvable: spec.resolver !== NOBODY, back, held, isOver };
}
