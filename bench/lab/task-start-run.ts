// Prints the CPU time of one more task, from pairs of a small and a large job. Its parent must adopt orphans: task-start.ts.
import { report } from "../lib/isolated.ts";
import { processorSeconds, withChildrenSeconds } from "../lib/processes.ts";
import { CASE, numberLines, type StaffedLab, withDesktops } from "./desktops.ts";

const TASKS = { few: 50, many: 450 };
const RUNS = 3;

/** `runtime` is the containers, and the programs that start and remove them. `all` also has the user's command. */
export type CpuSeconds = Readonly<Record<"all" | "runtime" | "workers" | "validator", number>>;

function usedSoFar({ lab, workers }: StaffedLab): CpuSeconds {
  const ofWorkers = (seconds: (pid: number) => number): number =>
    workers.reduce((sum, { pid }) => sum + seconds(pid), 0);
  const all = withChildrenSeconds(process.ppid);
  const orphans = all - withChildrenSeconds(process.pid);
  const own = ofWorkers(processorSeconds);
  const runtime = ofWorkers(withChildrenSeconds) - own + orphans;
  return { all, runtime, workers: own, validator: withChildrenSeconds(lab.validator.pid) };
}

async function measure(staffed: StaffedLab): Promise<CpuSeconds[]> {
  const user = await staffed.lab.user("student");
  let jobs = 0;
  const afterJob = async (script: string, tasks: number): Promise<CpuSeconds> => {
    await user.run(staffed.mapCommand(script, "--out", `out-${jobs++}`), { input: numberLines(tasks) });
    return usedSoFar(staffed);
  };
  // This brings the image to every worker.
  await afterJob("sleep 5", CASE.workers * CASE.threads);
  const runs: CpuSeconds[] = [];
  while (runs.length < RUNS) {
    const before = usedSoFar(staffed);
    // Each job has its own script, so that none continues an earlier one.
    const between = await afterJob(`: ${jobs}`, TASKS.few);
    const after = await afterJob(`: ${jobs}`, TASKS.many);
    const of = (part: keyof CpuSeconds): number =>
      (after[part] - between[part] - (between[part] - before[part])) / (TASKS.many - TASKS.few);
    runs.push({ all: of("all"), runtime: of("runtime"), workers: of("workers"), validator: of("validator") });
  }
  return runs;
}

const interruption = new AbortController();
process.on("SIGINT", () => interruption.abort());
report(await withDesktops(interruption.signal, measure));
