// One run of a `GrowthScenario`, which is given as JSON: three new fleets over two weeks.
import { sum } from "@conun/sdk/internal";
import { BURN_ADDRESS } from "../../../worker-node/src/fleet/public/pay/balance.ts";
import { seeded } from "../../../worker-node/test/lib/seeded.ts";
import { report } from "../../lib/isolated.ts";
import { inCon } from "../fleets/money.ts";
import { Coalition } from "./coalition.ts";
import { HOUR_MS, Lapse } from "./lapse.ts";
import { Market } from "./market.ts";
import { Pc, type Role, THREADS } from "./pc.ts";
import type { GrowthMeasured, GrowthScenario } from "./scenario.ts";
import { Work } from "./work.ts";

const COORDINATORS = 3;
const NODES = 400;
const WEEK_HOURS = 7 * 24;
/** Steps of the virtual clock in a task's time, and in a round. */
const STEPS = { task: 40, round: 20 } as const;
/** A newcomer's use is measured over the time of so many tasks. */
const USE_TASKS = 60;
/** Such a period stands for two hours at most, until a day has passed. */
const FINE = { periodHours: 2, untilHours: 24 } as const;
/** Of each hour of the fleets' life, so many tasks are simulated at least. A week takes five challenge windows at least. */
const TASKS_PER_HOUR = 300;
const MOST_FACTOR = 300;
const GIVE_UP_HOURS = 100;

const scenario = JSON.parse(process.argv[2] as string) as GrowthScenario;
const lapse = new Lapse();
const work = new Work(scenario.tasks);
const setting = { lapse, work, coalition: new Coalition(), random: seeded(scenario.seed) };
const stepMs = (1000 * work.seconds) / STEPS.task;
const markets = Array.from(
  { length: COORDINATORS },
  () => new Market(Math.round((THREADS * NODES) / COORDINATORS), setting),
);
for (const market of markets) market.rivals = markets.filter((other) => other !== market);
const pcs = Array.from({ length: NODES }, (_, index) => pcOf(roleOf(index), index));
const cores = markets.reduce((count, { coordinator }) => count + coordinator.cores, 0);
const totals = { busyHours: 0, nodeTasks: 0, startHours: undefined as number | undefined, tracedHours: 0 };

while (lapse.hours < WEEK_HOURS) await round();
const first = snapshot();
while (lapse.hours < 2 * WEEK_HOURS) await round();
const measured = figures(first, snapshot());
report({ ...measured, newcomerHours: scenario.newcomers > 0 ? await welcomeNewcomers() : undefined });

/** Every fifth node colludes. */
function roleOf(index: number): Role {
  if (index % 5 !== 4) return "honest";
  const roles = ["accomplice", "defector", "accomplice", "throwaway"] as const;
  return scenario.forges ? (roles[Math.floor(index / 5) % roles.length] as Role) : "accomplice";
}

function pcOf(role: Role, index: number): Pc {
  return new Pc(role, (markets[index % COORDINATORS] as Market).coordinator, setting);
}

/** @param factor Of the time-lapse. By default, the highest that is allowed. */
async function round(factor?: number): Promise<void> {
  const busy = pcs.reduce((count, { running }) => count + running, 0);
  const hourlyTasks = (3_600 * Math.max(cores, busy)) / work.seconds;
  lapse.factor = factor ?? Math.min(MOST_FACTOR, Math.max(1, Math.round(hourlyTasks / TASKS_PER_HOUR)));
  for (const pc of pcs) pc.step();
  for (let step = 0; step < STEPS.round; step++) {
    for (const market of markets) market.feed();
    await lapse.advance(stepMs);
    const running = pcs.reduce((count, pc) => count + pc.running, 0);
    totals.busyHours += (running * lapse.factor * stepMs) / HOUR_MS;
    totals.nodeTasks += running / STEPS.task;
  }
  for (const market of markets) market.round();
  if (busy >= (THREADS * NODES) / 2) totals.startHours ??= lapse.hours;
  if (scenario.trace && lapse.hours >= totals.tracedHours + 12) trace(busy);
}

function trace(busy: number): void {
  totals.tracedHours = lapse.hours;
  const fleets = markets.map(({ coordinator: { computer, fleet } }) => {
    const { exposure, policy } = fleet;
    return `${policy.nodes.slots.running}/${computer.cores} own ${policy.own.unfinished} risk ${inCon(exposure.atRisk).toFixed(0)}`;
  });
  const cpu = (process.cpuUsage().user / 1e6).toFixed(0);
  process.stderr.write(
    `${lapse.hours.toFixed(0)} h x${lapse.factor}: ${busy} busy; ${fleets.join("; ")}; CPU ${cpu} s\n`,
  );
}

function snapshot() {
  const income = markets.reduce((wei, market) => wei + market.income, 0);
  const answered = markets.reduce((count, market) => count + market.answered, 0);
  return { ...totals, answered, hours: lapse.hours, income };
}

/** CON for an hour of computing. What is held back counts as earned, unless it was forfeited. */
function hourlyPay(group: readonly Pc[], more = 0n): number {
  const earned = group.flatMap(({ addresses, coordinator }) =>
    addresses.map((address) => coordinator.fleet.accounts.statement(address)),
  );
  const hours = group.reduce((total, { computedHours }) => total + computedHours, 0);
  return inCon(more + sum(earned.map(({ earned }) => earned))) / hours;
}

function figures(from: ReturnType<typeof snapshot>, to: typeof from): Omit<GrowthMeasured, "newcomerHours"> {
  const hours = to.hours - from.hours;
  const threads = (to.busyHours - from.busyHours) / hours;
  const workerIncome = (cores * hours * 3_600 * Number(work.pay(work.truth.steps))) / work.seconds;
  const honest = pcs.filter(({ role }) => role === "honest");
  const colluders = pcs.filter(({ role }) => role !== "honest");
  const burned = markets.map(({ coordinator }) => coordinator.fleet.accounts.statement(BURN_ADDRESS).earned);
  return {
    threadsPerCore: threads / cores,
    coordinatorOverWorker: (to.income - from.income) / workerIncome,
    busyShare: threads / (THREADS * NODES),
    checkShare: 1 - (to.answered - from.answered) / (to.nodeTasks - from.nodeTasks),
    startHours: totals.startHours,
    cheatOverHonest: hourlyPay(colluders, setting.coalition.rewards) / hourlyPay(honest),
    honestHourlyPay: hourlyPay(honest),
    forgeries: setting.coalition.forgeries,
    wrongPaid: markets.reduce((count, { wrongPaid }) => count + wrongPaid, 0),
    forfeited: inCon(sum(burned)),
    honestExcluded: honest.filter(({ addresses }) => addresses.length > 1).length,
  };
}

/** @returns The hours until each has been half used for a while. The first of them pass without a time-lapse. */
async function welcomeNewcomers(): Promise<number> {
  const began = lapse.hours;
  const waiting = new Set(Array.from({ length: scenario.newcomers }, (_, index) => pcOf("honest", index)));
  pcs.push(...waiting);
  while (waiting.size > 0 && lapse.hours < began + GIVE_UP_HOURS) {
    const before = { hours: lapse.hours, computed: new Map([...waiting].map((pc) => [pc, pc.computedHours])) };
    const factor = periodFactor(lapse.hours - began);
    for (let rounds = 0; rounds < (USE_TASKS * STEPS.task) / STEPS.round; rounds++) await round(factor);
    for (const [pc, computed] of before.computed) {
      if (pc.computedHours - computed >= (THREADS * (lapse.hours - before.hours)) / 2) waiting.delete(pc);
    }
    if (scenario.trace) process.stderr.write(`${(lapse.hours - began).toFixed(1)} h: ${waiting.size} newcomers wait\n`);
  }
  return lapse.hours - began;
}

/** The time-lapse of the period that begins so many hours after the newcomers have joined. */
function periodFactor(hours: number): number {
  const factor = Math.ceil(10 * hours) || 1;
  const fineFactor = Math.floor((3_600 * FINE.periodHours) / (USE_TASKS * work.seconds)) || 1;
  return hours < FINE.untilHours ? Math.min(factor, fineFactor) : factor;
}
