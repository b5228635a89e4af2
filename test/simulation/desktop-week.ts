// The week of `bench desktops`: the real scheduler on a virtual clock, a real storage service, and a requester who is away.
import { join } from "node:path";
import type { MachineTask } from "@conun/sdk/internal/scheduler";
import { idealSeconds, stateForWorker, WEEK } from "../../bench/desktops/schedule.ts";
import { EPOCH_SECONDS } from "../../bench/desktops/training.ts";
import type { WeekResult } from "../../bench/desktops/week.ts";
import { report, useScratchFolder } from "../../bench/lib/isolated.ts";
import { SimulatedLab } from "../../network-node/test/lib/scheduler-lab.ts";
import { CheckpointStorage } from "../../worker-node/test/lib/checkpoint-storage.ts";
import { Desktop, type Tally } from "./desktop.ts";

/** While nothing happens, a step of the clock has so many seconds. */
const STRIDE = 10;
/** It has one second for this long after a desktop has changed, or a task has started or ended. */
const LIVELY_SECONDS = 60;
const TIME_LIMIT = 1.2 * WEEK.taskSeconds;

/** @returns The seconds until the last task has ended. */
async function liveThroughWeek(lab: SimulatedLab, desktops: readonly Desktop[], tally: Tally): Promise<number> {
  const limit = 3 * idealSeconds();
  let [situation, changedAt, seconds] = ["", 0, 0];
  while (tally.finished < WEEK.tasks) {
    if (seconds > limit) throw new Error(`Only ${tally.finished} tasks have ended.`);
    for (const [at, desktop] of desktops.entries()) {
      const state = stateForWorker(at, seconds);
      if (state !== desktop.state) desktop.change(state);
    }
    const now = `${desktops.map(({ state }) => state)}; ${tally.starts} starts, ${tally.finished} finished`;
    if (now !== situation) {
      [situation, changedAt] = [now, seconds];
      const computed = Math.round(tally.computedSeconds / 3600);
      process.stderr.write(`${(seconds / 3600).toFixed(2)} h: ${now}, ${computed} h computed\n`);
    }
    const step = seconds < changedAt + LIVELY_SECONDS ? 1 : STRIDE - (seconds % STRIDE);
    await Promise.all(desktops.map((desktop) => desktop.compute(step)));
    lab.step(1000 * step);
    seconds += step;
  }
  return seconds;
}

function requireWholeResults(results: readonly { readonly output: string }[]): void {
  const expected = Array.from({ length: WEEK.taskSeconds / EPOCH_SECONDS }, (_, at) => `${at + 1}\n`).join("");
  const whole = results.filter(({ output }) => output === expected);
  if (whole.length !== WEEK.tasks) throw new Error(`Only ${whole.length} results have each epoch once.`);
}

async function measure(): Promise<WeekResult> {
  const scratch = useScratchFolder();
  await using storage = await CheckpointStorage.start();
  const storeOf = ({ index, isRepeated }: MachineTask) => storage.storeOf(index, isRepeated);
  const lab = new SimulatedLab();
  const tally: Tally = { starts: 0, finished: 0, computedSeconds: 0 };
  const names = Array.from({ length: WEEK.desktops }, (_, at) => `pc${at}`);
  const desktops = names.map((name) => new Desktop(name, { lab, folder: join(scratch, name), tally, storeOf }));
  const job = lab.addJob("student").submit(WEEK.tasks, 0, { seconds: TIME_LIMIT }).finish();
  lab.runUntil(() => job.session.accepted === WEEK.tasks);
  job.isOffline = true;
  lab.machines.push(...desktops);
  const seconds = await liveThroughWeek(lab, desktops, tally);
  job.isOffline = false;
  lab.runUntil(() => job.outcome);
  requireWholeResults(job.results);
  return { seconds, computedSeconds: tally.computedSeconds, starts: tally.starts };
}

report(await measure());
