// The Snakemake example at its full size.
import { compareWithLocalRun } from "../../examples/test/lib/snakemake.ts";
import type { Row } from "../lib/report.ts";

const MEGABYTES = 1000;
const SAMPLES = 4;

export async function workflowRows(): Promise<Row[]> {
  const { localMs, labMs } = await compareWithLocalRun(MEGABYTES, SAMPLES);
  return [
    { name: "workflow_local_seconds", value: localMs / 1000, unit: "s", goal: null },
    { name: "workflow_lab_seconds", value: labMs / 1000, unit: "s", goal: null },
  ];
}
