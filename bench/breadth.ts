// Ordinary jobs in a lab. Arguments: the parts to run.
import { commandRows, importRows } from "./breadth/commands.ts";
import { listRows } from "./breadth/list.ts";
import { pythonRows } from "./breadth/python.ts";
import { schedulerRows } from "./breadth/scheduler.ts";
import { snakemakeRows } from "./breadth/snakemake.ts";
import { runParts } from "./lib/parts.ts";
import type { Bench } from "./lib/report.ts";

export const run: Bench = (context) =>
  runParts(
    context.args,
    [
      ["scheduler", schedulerRows],
      ["commands", commandRows],
      ["imports", importRows],
      ["python", pythonRows],
      ["snakemake", snakemakeRows],
      ["list", listRows],
    ],
    context,
  );
