// One run of a `FleetScenario`, which is given as JSON. Coordinators, their ports, contracts, storage and requesters are real.
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { deployLocalPay } from "@conun/contracts/deploy";
import { type Address, con, createClient, getBalance, getJobState } from "@conun/sdk";
import { countAudits } from "@conun/sdk/internal/status";
import { createPool } from "@conun/vm/pool";
import { createWorker } from "@conun/worker-node/internal";
import { sum } from "../../../sdk/src/protocol/amounts.ts";
import { setStride } from "../../../test/lib/simulation/clock.ts";
import { Machine } from "../../../test/lib/simulation/machine.ts";
import { BURN_ADDRESS, HOLD_BACK } from "../../../worker-node/src/fleet/public/pay/balance.ts";
import { publicSection } from "../../../worker-node/test/lib/public-nodes.ts";
import { report, useScratchFolder } from "../../lib/isolated.ts";
import { fundedAccount, stakedOperator } from "../../scale/accounts.ts";
import { ChainLog } from "../../scale/chain-log.ts";
import { openBenchNetwork } from "../../scale/network.ts";
import { Trace } from "../../scale/trace.ts";
import { Challenger } from "./challenger.ts";
import { writeHistory } from "./history.ts";
import { inCon, outcomeOf, paidToNodes, slashedStake } from "./money.ts";
import { Pc } from "./pc.ts";
import { Requester } from "./requester.ts";
import { ROLES, type Role } from "./roles.ts";
import type { FleetMeasured, FleetScenario } from "./scenario.ts";
import { WorkMeter } from "./work-meter.ts";

const COORDINATORS = 3;
const FUNDS = { stake: con("20000"), payouts: con("5000") };
/** For the bonds of challenges. */
const COINS = con("10");
/** The machines in two fleets are alone for this long, so that they get the first segments. */
const HEAD_START_MS = 20_000;
/** Between blocks once every short task has a result, which saves CPU time. */
const LATE_BLOCK_SECONDS = 15;
/** Longer than a coordinator's pause between two payout lists. */
const QUIET_MS = 360_000;
const MAX_SKIPS = 4;

const scenario = JSON.parse(process.argv[2] as string) as FleetScenario;
const folder = useScratchFolder();

const network = await openBenchNetwork({});
const { rpc, connect, deployment } = network;
await deployLocalPay(rpc);
const funder = await createClient({ rpc, deployment, signer: network.funder });
const meter = new WorkMeter();
const coordinators = await Promise.all(
  Array.from({ length: COORDINATORS }, async () => ({
    operator: await stakedOperator(network, funder, FUNDS),
    section: await publicSection(),
    machine: new Machine(1, meter.program),
  })),
);
const wallets = {
  short: await fundedAccount(funder, con("10000"), COINS),
  long: await fundedAccount(funder, con("10000"), COINS),
  challenger: await fundedAccount(funder, 0n, COINS),
};
await funder.close();

const services = { rpc, deployment, storage: await network.start() };
const client = await createClient({ rpc: await connect(), deployment, signer: wallets.challenger });
const challenger = new Challenger(client);
const urls = coordinators.map(({ section }) => section.url);
const pcs = Object.entries(scenario.pcs)
  .flatMap(([role, count]) => Array<Role>(count).fill(role as Role))
  .map((role, index) => new Pc(role, index, { urls, meter, challenger }));
const trace = new Trace(scenario.trace === true);
await Promise.all(coordinators.map(startCoordinator));
const chain = new ChainLog(client, await client.provider.getBlockNumber());

trace.start();
const long = new Requester(wallets.long, services, folder);
const short = new Requester(wallets.short, services, folder);
const jobs = Promise.all([
  long.mapLong(scenario.longTasks),
  sleep(HEAD_START_MS).then(() => short.mapShort(scenario.shortTasks)),
]);
await compute();
const [wrongLong, wrongShort] = await untilFinal(jobs);
await skip(24 * (HOLD_BACK.days + 1));
trace.messages();
report(await figures());

async function startCoordinator(
  { operator, section, machine }: (typeof coordinators)[number],
  index: number,
): Promise<void> {
  const dataDir = join(folder, operator.address);
  const established = pcs
    .flatMap(({ role, identities }) => (ROLES[role].isEstablished ? identities : []))
    .filter(({ url }) => url === section.url)
    .map(({ key }) => key.address as Address);
  await writeHistory(dataDir, established);
  const worker = await createWorker(
    {
      operator,
      rpc: await connect(),
      deployment,
      storage: [services.storage],
      log: trace.log,
      dataDir,
      lockDir: join(folder, "locks"),
      config: { public: section, work: { cores: scenario.cores } },
    },
    { pool: (options) => createPool({ ...options, spawn: machine.spawn }) },
  );
  // Real workers do not poll in step.
  await sleep((1_000 * index) / COORDINATORS);
  await worker.start();
}

/** PCs come and go until nobody has computed for a while. */
async function compute(): Promise<void> {
  const began = Date.now();
  for (let busyAt = began; Date.now() < busyAt + QUIET_MS; await sleep(1_000)) {
    const present = pcs.filter(({ role }) => role === "two_fleets" || Date.now() >= began + HEAD_START_MS);
    await Promise.all(present.map((pc) => pc.step()));
    await chain.update();
    challenger.step(chain);
    short.isInstant ||= haveShortTasksResults();
    if (short.isInstant) setStride(LATE_BLOCK_SECONDS);
    const onNodes = pcs.reduce((total, { running }) => total + running, 0);
    const isChecking = coordinators.some(({ machine }) => machine.running.size > 0);
    if (onNodes > 0 || isChecking) busyAt = Date.now();
    await trace.progress(chain, coordinators, `overhead ${meter.overhead("honest").toFixed(2)}, nodes ${onNodes}, `);
  }
  await Promise.all(pcs.map((pc) => pc.switchOff()));
}

function haveShortTasksResults(): boolean {
  const job = chain.named("JobPosted").find(({ requester }) => requester === wallets.short.address);
  const revealed = chain.named("ResultRevealed").filter(({ jobId }) => jobId === job?.jobId);
  return new Set(revealed.map(({ batch }) => batch)).size === scenario.shortTasks;
}

/** Skips hours, and lets everybody act until the market is quiet again. */
async function skip(hours: number): Promise<void> {
  setStride(3_600 * hours);
  await sleep(1_000);
  setStride(LATE_BLOCK_SECONDS);
  for (let seen = 0; seen < chain.events.length;) {
    seen = chain.events.length;
    await sleep(QUIET_MS);
    await chain.update();
    challenger.step(chain);
    await trace.progress(chain, coordinators);
  }
}

/** After a refutation, all results of that coordinator in the job stay open to challenges for 15 hours. */
async function untilFinal<Result>(jobs: Promise<Result>): Promise<Result> {
  for (let skips = 0; skips < MAX_SKIPS; skips++) {
    await skip(16);
    const result = await Promise.race([jobs, sleep(0, undefined)]);
    if (result !== undefined) return result;
  }
  trace.messages();
  throw new Error("the jobs have not ended");
}

async function figures(): Promise<FleetMeasured> {
  await chain.update();
  const rewards = await challenger.rewards();
  const roles = (Object.keys(ROLES) as Role[]).map(async (role) => [role, await outcomeOf(client, role, pcs, rewards)]);
  const jobs = await Promise.all(chain.named("JobPosted").map(({ jobId }) => getJobState(client, { jobId })));
  return {
    audits: countAudits(jobs),
    wrongDelivered: wrongLong + wrongShort,
    wrongPaid: chain.named("BatchSettled").filter(({ resultRoot }) => challenger.isForged(resultRoot)).length,
    roles: Object.fromEntries(await Promise.all(roles)),
    overhead: { established: meter.overhead("honest"), all: meter.overhead() },
    honestShare: meter.shareOf("honest") + meter.shareOf("newcomer"),
    spent: inCon(sum([...chain.named("BatchSettled"), ...chain.named("BatchRefunded")].map(({ paid }) => paid))),
    paidToNodes: inCon(await paidToNodes(client, pcs)),
    slashed: inCon(await slashedStake(client)),
    burned: inCon(await getBalance(client, { address: BURN_ADDRESS })),
    challenges: challenger.challenges,
    rewards: inCon(rewards),
    departures: pcs.reduce((total, { departures }) => total + departures, 0),
  };
}
