// The week of `bench desktops`: real workers, storage and contracts on the virtual clock, and a requester who is away.
import { readdirSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { con } from "@conun/sdk";
import { ContainerRuntime } from "@conun/sdk/node";
import { type DesktopState, idealSeconds, stateForWorker, WEEK } from "../../bench/desktops/schedule.ts";
import { EPOCH_SECONDS, type Tally, TrainingRuntime } from "../../bench/desktops/training-runtime.ts";
import type { WeekResult } from "../../bench/desktops/week.ts";
import { report, useScratchFolder } from "../../bench/lib/isolated.ts";
import { POOL } from "../guarantees/lib/network.ts";
import type { User } from "../guarantees/lib/user.ts";
import { testImage } from "../lib/podman.ts";
import { setStride } from "../lib/simulation/clock.ts";
import { startSimulation } from "../lib/simulation/simulation.ts";
import type { WorkerProcess } from "../lib/worker.ts";
import { World } from "./world.ts";

/** While nothing happens, the clock runs through one of so many seconds. */
const STRIDE = 10;
/** It runs through every second for this long after a desktop has changed, or a task has started or ended. */
const LIVELY_SECONDS = 60;
/** The default monthly quota of a lab's user. */
const QUOTA = con(10_000);
const TIME_LIMIT = 1.2 * WEEK.taskSeconds;
/** A lab's default. Commands do not take the simulated chain for a lab's, because it has no contract of members. */
const MATCH_TIMEOUT = 7 * 86_400;
/** The hours are those that `conun-worker join --containers` sets. */
const CONTAINERS = ["max_task_hours = 336", "memory_mib = 16384", `pools = [${POOL}]`];

async function conun(user: User, ...args: string[]): Promise<string> {
  const program = user.conun(...args);
  if ((await program.ended) !== 0) throw new Error(program.log);
  return program.out;
}

async function change(worker: WorkerProcess, state: DesktopState): Promise<void> {
  if (state === "off") return void (await worker.kill());
  await worker.run(state === "idle" ? "resume" : "pause");
  if (!worker.running) await worker.start();
}

/** @returns The seconds until the last task has ended. */
async function liveThroughWeek(workers: readonly WorkerProcess[], tally: Tally): Promise<number> {
  const began = Date.now();
  const limit = 3 * idealSeconds();
  const states: DesktopState[] = workers.map(() => "idle");
  let [situation, changedAt, seconds] = ["", 0, 0];
  while (tally.finished.size < WEEK.tasks) {
    if (seconds > limit) throw new Error(`Only ${tally.finished.size} tasks have ended.`);
    for (const [desktop, worker] of workers.entries()) {
      const state = stateForWorker(desktop, seconds);
      if (state === states[desktop]) continue;
      setStride(1);
      states[desktop] = state;
      await change(worker, state);
    }
    const now = `${states}; ${tally.starts} starts, ${tally.finished.size} finished`;
    if (now !== situation) {
      [situation, changedAt] = [now, seconds];
      process.stderr.write(
        `${(seconds / 3600).toFixed(2)} h: ${now}, ${Math.round(tally.computedSeconds / 3600)} h computed\n`,
      );
    }
    setStride(seconds < changedAt + LIVELY_SECONDS ? 1 : STRIDE);
    await sleep(1000);
    seconds = (Date.now() - began) / 1000;
  }
  setStride(1);
  return seconds;
}

function requireWholeResults(folder: string): void {
  const expected = Array.from({ length: WEEK.taskSeconds / EPOCH_SECONDS }, (_, at) => `${at + 1}\n`).join("");
  const names = readdirSync(folder).filter((name) => name.endsWith(".out"));
  const whole = names.filter((name) => readFileSync(`${folder}/${name}`, "utf8") === expected);
  if (whole.length !== WEEK.tasks) throw new Error(`Only ${whole.length} results have each epoch once.`);
}

async function measure(): Promise<WeekResult> {
  const image = await testImage(`${useScratchFolder()}/image`, ["sh"]);
  const tally: Tally = { starts: 0, computedSeconds: 0, finished: new Set() };
  ContainerRuntime.open = async ({ directory }) => (await TrainingRuntime.open(directory, tally)) as never;
  await using opened = new AsyncDisposableStack();
  opened.use(startSimulation({ isCoarse: true }));
  const workers = Array.from({ length: WEEK.desktops }, (_, at) => ({
    ...{ name: `pc${at}`, cores: WEEK.threads, slowness: 1, containers: CONTAINERS },
  }));
  const jobs = [{ user: "student", kind: "leased", sizes: [], startsAfterMs: 0, flags: [] }] as const;
  const world = await World.open({ seed: 0, hasInstantBlocks: false, isTrusted: true, workers, jobs, faults: [] });
  opened.defer(() => world.close().then(() => world.market.remove()));
  world.pace.stop();
  await world.populate();
  world.traffic.mailbox.onRenewal = () => undefined;
  const user = world.users.get("student") as User;
  await world.market.give(user.key.address, QUOTA);
  const seeds = user.write("seeds", [...Array(WEEK.tasks).keys()].join("\n"));
  const limits = `--seconds ${TIME_LIMIT} --match-timeout ${MATCH_TIMEOUT}`;
  const options = `--pool ${POOL} ${limits} --yes --no-wait --output json -- train`.split(" ");
  const { jobId } = JSON.parse(await conun(user, "job", "map", "--image", image, "--lines", seeds, ...options));
  const seconds = await liveThroughWeek([...world.workers.values()], tally);
  await conun(user, "job", "get", jobId, "--out", user.path("runs"));
  requireWholeResults(user.path("runs"));
  return { seconds, computedSeconds: tally.computedSeconds, starts: tally.starts };
}

report(await measure());
