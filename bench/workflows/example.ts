// The Snakemake example at its full size, locally and in a lab whose machine has the same two threads.
import { rmSync } from "node:fs";
import { Example } from "../../examples/test/lib/snakemake.ts";
import { startLab } from "../../test/lib/lab.ts";
import { ON_CONUN, startDesktop, succeeded } from "../../test/lib/snakemake.ts";
import type { Row } from "../lib/report.ts";

const MEGABYTES = 1000;
const SAMPLES = 4;

async function secondsOf(run: () => Promise<unknown>): Promise<number> {
  const began = performance.now();
  await run();
  return (performance.now() - began) / 1000;
}

export async function exampleRows(): Promise<Row[]> {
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
  const note = `${remote.toFixed(1)} s in the lab, ${local.toFixed(1)} s locally`;
  return [{ name: "workflow_over_local", value: remote / local, unit: "x", goal: 1.5, note }];
}
