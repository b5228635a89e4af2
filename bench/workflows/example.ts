// The Snakemake example at its full size, locally and in a lab whose machine has the same two threads.
import { rmSync } from "node:fs";
import { Example } from "../../examples/test/lib/snakemake.ts";
import { startLab } from "../../test/lib/lab.ts";
import { ON_CONUN, startDesktop, succeeded } from "../../test/lib/snakemake.ts";
import { median } from "../lib/figures.ts";
import type { Row } from "../lib/report.ts";

const MEGABYTES = 1000;
const SAMPLES = 4;
const RUNS = 3;

async function secondsOf(run: () => Promise<unknown>): Promise<number> {
  const began = performance.now();
  await run();
  return (performance.now() - began) / 1000;
}

/** In a new lab, whose storage has none of the reads. */
async function timeOnce(): Promise<{ readonly local: number; readonly remote: number }> {
  await using lab = await startLab("conun network start lab --closed --trusted");
  await startDesktop(lab, "pc1");
  const example = new Example(await lab.user("student"));
  const inLab = (): Promise<unknown> => succeeded(example.python(...ON_CONUN));
  // A small run builds and loads the images.
  await example.generate(1, 1);
  await inLab();
  for (const name of ["results", "data"]) rmSync(example.path(name), { recursive: true });

  await example.generate(MEGABYTES, SAMPLES);
  const local = await secondsOf(() => example.runLocally());
  const remote = await secondsOf(inLab);
  example.expectLocalResults();
  return { local, remote };
}

export async function exampleRows(): Promise<Row[]> {
  const local: number[] = [];
  const remote: number[] = [];
  for (let run = 0; run < RUNS; run++) {
    const seconds = await timeOnce();
    local.push(seconds.local);
    remote.push(seconds.remote);
  }
  const listed = (times: readonly number[]): string => times.map((one) => one.toFixed(1)).join(", ");
  const note = `${listed(remote)} s in the lab, ${listed(local)} s locally`;
  return [{ name: "workflow_over_local", value: median(remote) / median(local), unit: "x", goal: 1.5, note }];
}
