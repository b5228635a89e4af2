// One run of a `LongScenario`, which is given as JSON. The command posts the job and ends; the relay does the rest.
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Conun, con, createClient } from "@conun/sdk";
import type { LongRunState } from "@conun/sdk/internal";
import { run as runCommand } from "../../cli/src/run.ts";
import { sum } from "../../sdk/src/protocol/amounts.ts";
import { isHeld } from "../../sdk/src/protocol/attempts.ts";
import { ORDINARY_STEPS } from "../../sdk/src/protocol/speeds.ts";
import { setStride } from "../../test/lib/simulation/clock.ts";
import { counterInput, counterOutput, runCounter } from "../../test/lib/simulation/counter-program.ts";
import { report, useScratchFolder } from "../lib/isolated.ts";
import { fundedAccount, stakedOperator } from "../scale/accounts.ts";
import { ChainLog } from "../scale/chain-log.ts";
import { LOCAL_THREADS, mapArguments } from "../scale/command.ts";
import { openBenchNetwork } from "../scale/network.ts";
import { Trace } from "../scale/trace.ts";
import { waitingRuntime } from "../scale/waiting-runtime.ts";
import { HomeWorker, type Role } from "./home-worker.ts";
import type { LongMeasured, LongScenario } from "./long-tasks.ts";

const DEFAULT_SEGMENT_SECONDS = 120;
const BUDGET = "1000";
const LOOK_MS = { running: 120_000, ending: 15_000 } as const;
/** A private network makes a block every second, which takes much longer to simulate. */
const BLOCK_SECONDS = 3;
const SKIPS = { seconds: 7_200, most: 12 } as const;
/** A run is given up after so many times its ideal duration, and an hour. */
const GIVE_UP = 5;

const log = (line: string): boolean => process.stderr.write(`${line}\n`);
const scenario = JSON.parse(process.argv[2] as string) as LongScenario;
const idealSeconds = scenario.segments * (scenario.segmentSeconds ?? DEFAULT_SEGMENT_SECONDS);
const taskSteps = BigInt(idealSeconds) * ORDINARY_STEPS;
const folder = useScratchFolder();

const network = await openBenchNetwork({});
const { rpc, connect, deployment } = network;
const funder = await createClient({ rpc, deployment, signer: network.funder });
const roles = [...Array<Role>(scenario.honest).fill("honest"), ...scenario.faulty];
const staff = await Promise.all(roles.map(async (role) => ({ role, operator: await stakedOperator(network, funder) })));
const requester = await fundedAccount(funder, con("10000"));
await funder.close();

const services = { rpc, deployment, storage: await network.start() };
const trace = new Trace(scenario.trace === true);
const workers = staff.map(
  ({ role, operator }) => new HomeWorker(role, operator, { ...services, connect, folder, log: trace.log }),
);
// Real workers do not poll in step.
await Promise.all(workers.map((worker, at) => sleep((1_000 * at) / workers.length).then(() => worker.start())));
await sleep(3_000);

// It has no key and recomputes nothing, so it cannot help the run.
const observer = await Conun.connect({ ...services, rpc: await connect() });
const chain = new ChainLog(observer.client, await observer.client.provider.getBlockNumber());
const began = Date.now();
const elapsed = (): number => (Date.now() - began) / 1000;
const run = await post();
void killWhenDue();
// Workers time the program in their first seconds.
await sleep(10_000);
setStride(BLOCK_SECONDS);
await untilEnded();
const seconds = elapsed();
log(`the tasks have ended after ${seconds} s; waiting for disputes and payments`);
await untilSettled();
trace.messages();
report(await figures(await run.state()));

async function post() {
  const inputs = Array.from({ length: scenario.tasks }, (_, task) => counterInput(task, taskSteps));
  const args = [...mapArguments(services, requester, join(folder, "job"), inputs), "--budget", BUDGET, "--no-wait"];
  if (scenario.segmentSeconds !== undefined) args.push("--segment-seconds", `${scenario.segmentSeconds}`);
  const code = await runCommand(args, { runtime: waitingRuntime(LOCAL_THREADS, runCounter) });
  await chain.update();
  const [posted] = chain.named("JobPosted");
  const found = posted && (await (await observer.attach(posted.jobId)).longRun());
  if (code !== 0 || found === undefined) throw new Error(`job map has started no long run, and exited with ${code}`);
  return found;
}

/** A home worker claims and commits at once, so it dies with a result that it has not revealed yet. */
async function killWhenDue(): Promise<void> {
  const worker = workers.find(({ role }) => role === "killed");
  for (; worker !== undefined; await sleep(1_000 - (Date.now() % 1_000))) {
    await chain.update();
    await worker.killIfDue(
      chain.named("BatchClaimed").filter(({ operator }) => operator === worker.operator.address).length,
    );
  }
}

async function untilEnded(): Promise<void> {
  for (;;) {
    const state = await run.state();
    if (state.tasks.every(({ status }) => status === "ended" || status === "unsolved")) return;
    log(progressOf(state));
    if (state.status === "paused" || elapsed() > 3_600 + GIVE_UP * idealSeconds) {
      throw new Error(`the run is ${state.status} after ${elapsed()} s`);
    }
    const isEnding = state.tasks.every(({ segments }) => segments.length >= scenario.segments);
    await sleep(isEnding ? LOOK_MS.ending : LOOK_MS.running);
  }
}

/** Fines and payments come when windows and disputes end, up to days later. Time is skipped while nobody works. */
async function untilSettled(): Promise<void> {
  for (let skips = 0; skips < SKIPS.most;) {
    await sleep(60_000);
    const held = (await chain.batches()).flatMap(({ assignments }) => assignments.filter(isHeld));
    log(`${Math.round(elapsed())} s: ${held.length} results are unsettled`);
    if (held.length === 0) return;
    if (workers.some(({ machine }) => machine.running.size > 0)) continue;
    setStride(Math.max(SKIPS.seconds, await chain.secondsToLastDeadline()));
    await sleep(1_000);
    setStride(BLOCK_SECONDS);
    skips++;
  }
}

function progressOf({ tasks, segments, confirmed, jobs }: LongRunState): string {
  const slowest = Math.min(...tasks.map((task) => task.segments.length));
  const busy = workers.map(({ machine }) => machine.running.size).join(" ");
  const cpu = Math.round(process.cpuUsage().user / 1e6);
  return `${Math.round(elapsed())} s: ${segments} segments, ${confirmed} confirmed, the slowest task at ${slowest}; ${jobs.length} jobs; busy threads ${busy}; CPU ${cpu} s`;
}

async function figures(state: LongRunState): Promise<LongMeasured> {
  const results = await Promise.all(state.tasks.map(({ index }) => run.result(index)));
  const all = await chain.batches();
  const assignments = all.flatMap((batch) => batch.assignments);
  const by = (...wanted: Role[]) =>
    assignments.filter((one) =>
      workers.some(({ role, operator }) => wanted.includes(role) && operator.address === one.operator),
    );
  const wrong = by("corrupts", "forges").filter(({ resultRoot }) => resultRoot !== undefined);
  // What the market has charged for a whole segment that one worker computed, fees included.
  const alone = all.filter(
    ({ status, assignments, totalSteps }) =>
      status === "settled" && assignments.length === 1 && totalSteps === run.job.spec.limits.steps,
  );
  const segmentPrice = Number(sum(alone.map(({ paid }) => paid ?? 0n))) / alone.length;
  const workedSeconds = workers.reduce((all, { machine }) => all + machine.workedMs / 1000, 0);
  return {
    rightTasks: results.filter((result, task) => result?.text() === counterOutput(task, taskSteps)).length,
    segments: state.segments,
    confirmed: state.confirmed ?? 0,
    seconds,
    idealSeconds,
    costOverSingle: Number(state.spent) / (segmentPrice * scenario.tasks * scenario.segments),
    workOverSingle: workedSeconds / (scenario.tasks * idealSeconds),
    honestFined: by("honest").filter(({ penaltyUnits, slashedUnits }) => penaltyUnits || slashedUnits).length,
    unsettled: assignments.filter(isHeld).length,
    kills: workers.reduce((all, { kills }) => all + kills, 0),
    wrong: { revealed: wrong.length, paid: wrong.filter(({ status }) => status === "paid").length },
  };
}
