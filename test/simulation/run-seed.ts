// Plays one seed in the simulation, and checks the outcome.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { inspect } from "node:util";
import { Machine } from "../lib/simulation/machine.ts";
import { startSimulation } from "../lib/simulation/simulation.ts";
import { Faults } from "./faults.ts";
import { Outages } from "./outages.ts";
import { type FaultPlan, type Plan, planOf } from "./plan.ts";
import { Requester } from "./requester.ts";
import { RULES, type Run } from "./rules.ts";
import { settle } from "./settlement.ts";
import { World } from "./world.ts";

/** Seconds on the virtual clock within which all commands must end: a forger has hours to answer each challenge of a waiting task. */
const PATIENCE_SECONDS = 7 * 86_400;

/** Chai's own message leaves out nested values. */
const textOf = ({ message, actual }): string =>
  typeof actual === "object" ? `${message}\n${inspect(actual)}` : message;

/** One fault often breaks several rules, and all of them help to find it. */
async function check(run: Run): Promise<void> {
  const findings: string[] = [];
  for (const rule of RULES) await Promise.try(rule, run).catch((error) => findings.push(textOf(error)));
  if (findings.length > 0) throw new Error(findings.join("\n"));
}

async function play(world: World): Promise<FaultPlan[]> {
  await world.populate();
  const outages = new Outages();
  const requesters = world.plan.jobs.map((job) => new Requester(job, world, outages));
  const faults = new Faults(world, outages, requesters);
  const late = sleep(1000 * PATIENCE_SECONDS, undefined, { signal: world.signal }).then(() => {
    throw new Error(`every job ends: a command still runs after ${PATIENCE_SECONDS} s`);
  });
  const running = [...requesters.map((one) => one.run()), ...world.plan.faults.map((one) => faults.run(one))];
  await Promise.race([Promise.all(running), late]);
  await settle(world, requesters);
  await check({ world, requesters, outages });
  return world.plan.faults.filter((fault) => faults.struck.includes(fault));
}

/**
 * @returns The faults that have struck.
 * @throws Error that names the folder with the plan, the trace and the logs and files of all processes.
 */
export const runSeed = (seed: number): Promise<FaultPlan[]> => runPlan(planOf(seed));

/** @param prepare Gets the world before anything runs in it. */
export async function runPlan(plan: Plan, prepare?: (world: World) => void): Promise<FaultPlan[]> {
  // A process is named after its worker, and the number of its start.
  const machineFor = (name: string) => new Machine(plan.workers.find((one) => name.startsWith(one.name))?.slowness);
  await using _simulation = startSimulation({ isCoarse: true, machineFor });
  const world = await World.open(plan);
  prepare?.(world);
  const { folder } = world.market;
  writeFileSync(join(folder, "plan.json"), JSON.stringify(plan, undefined, 2));
  try {
    const struck = await play(world).finally(() => world.close());
    world.market.remove();
    return struck;
  } catch (cause) {
    world.note(`FAILURE: ${cause.stack}`);
    const message = `${cause.message}\nIts plan, trace and logs are in ${folder}`;
    throw Object.assign(new Error(message, { cause }), { folder });
  }
}
