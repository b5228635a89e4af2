// A job of 30-second tasks in containers, beside the very same program on the host.
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { testImage } from "../../test/lib/podman.ts";
import { round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { map, withLab } from "./lab.ts";

const [TASKS, TASK_SECONDS, WORKERS] = [8, 30, 2];
const SAMPLE_ROUNDS = 20_000_000;
const SCRIPT = "{ x = 1; for (i = 0; i < $1; i++) x = (x * 48271 + i) % 2147483647; print x }";

async function onHost(inputs: readonly string[], signal: AbortSignal): Promise<{ seconds: number; outputs: string[] }> {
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
  const sample = await onHost(Array(WORKERS).fill(`${SAMPLE_ROUNDS}`), signal);
  const rounds = Math.round((SAMPLE_ROUNDS * TASK_SECONDS) / sample.seconds);
  const inputs = Array.from({ length: TASKS }, (_, index) => `${rounds + index}`);
  const host = await onHost(inputs, signal);
  const job = await withLab(async (lab) => {
    const image = await testImage(join(lab.folder, "image"), ["awk"]);
    const awk = { program: ["--image", image], command: ["awk", SCRIPT] };
    await map(lab, awk, Array(WORKERS).fill("1")); // the workers import the image
    return map(lab, awk, inputs);
  });
  if (job.outputs.join() !== host.outputs.join()) throw new Error("the results differ from the host's");
  const note = `${TASKS} tasks: ${job.seconds.toFixed(1)} s against ${host.seconds.toFixed(1)} s`;
  return [{ name: "container_over_native", value: round(job.seconds / host.seconds), unit: "times", goal: 1.1, note }];
}
