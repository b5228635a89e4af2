// A job of 30-second tasks in containers, beside the very same program on the host.
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { testImage } from "../../test/lib/podman.ts";
import { median, round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { type Mapped, map, withLab } from "./lab.ts";

const [TASKS, TASK_SECONDS, WORKERS] = [16, 30, 2];

/**
 * Computes for as many CPU seconds as its input says, and prints its rounds. A fixed amount of work would measure the
 * machine instead: a virtual core's speed drifts by more within minutes than the overhead that is sought.
 */
const SCRIPT = `
function ticks(line, field) {
  getline line < "/proc/self/stat"; close("/proc/self/stat"); split(line, field, " ")
  return field[14] + field[15]
}
{
  for (rounds = 0; ticks() < 100 * $1; rounds++) for (i = 0; i < 200000; i++) x = (x * 48271 + i) % 2147483647
  print rounds
}`;

async function onHost(inputs: readonly string[], signal: AbortSignal): Promise<Mapped> {
  const [queue, outputs, began] = [inputs.entries(), [] as string[], performance.now()];
  const work = async (): Promise<void> => {
    for (const [index, input] of queue) {
      const running = promisify(execFile)("awk", [SCRIPT], { signal });
      running.child.stdin?.end(input);
      outputs[index] = (await running).stdout;
    }
  };
  await Promise.all(Array.from({ length: WORKERS }, work));
  return { seconds: (performance.now() - began) / 1000, outputs };
}

export async function jobRows({ signal }: BenchContext): Promise<Row[]> {
  const inputs: string[] = Array(TASKS).fill(`${TASK_SECONDS}`);
  const job = await withLab(async (lab) => {
    const image = await testImage(join(lab.folder, "image"), ["awk"]);
    const awk = { program: ["--image", image], command: ["awk", SCRIPT] };
    await map(lab, awk, Array(WORKERS).fill("1")); // the workers import the image
    return map(lab, awk, inputs);
  });
  const host = await onHost(inputs, signal);
  const [inside = 0, outside = 0] = [job, host].map(({ outputs }) => median(outputs.map(Number)));
  const note = `${TASKS} tasks: ${job.seconds.toFixed(1)} s against ${host.seconds.toFixed(1)} s`;
  return [
    { name: "container_over_native", value: round(job.seconds / host.seconds), unit: "times", goal: 1.1, note },
    { name: "container_cpu_over_native", value: round(outside / inside), unit: "times", goal: null },
  ];
}
