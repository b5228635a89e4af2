// Ordinary jobs in a lab. Arguments: the parts to run.
import { pythonRows } from "./breadth/python.ts";
import { schedulerRows } from "./breadth/scheduler.ts";
import { runParts } from "./lib/parts.ts";
import type { Bench } from "./lib/report.ts";

export const run: Bench = (context) =>
  runParts(
    context.args,
    [
      ["scheduler", schedulerRows],
      ["python", pythonRows],
    ],
    context,
  );
