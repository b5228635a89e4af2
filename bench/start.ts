// The start-up of commands, tasks and script engines: `pnpm bench start [commands] [tasks] [steps] [ready] [pinning]`.
import { buildProgram } from "@conun/sdk/node";
import { runParts } from "./lib/parts.ts";
import type { Bench } from "./lib/report.ts";
import { commandRows } from "./start/commands.ts";
import { pinningRows } from "./start/pinning.ts";
import { readyRows } from "./start/ready.ts";
import { stepRows, WITH_PANDAS } from "./start/steps.ts";
import { taskRows } from "./start/tasks.ts";

export const run: Bench = (context) => {
  const { args, log, signal } = context;
  const withPandas = () => buildProgram(WITH_PANDAS, { language: "python", signal, onNotice: log });
  const parts = {
    commands: () => commandRows(context),
    tasks: () => taskRows(context),
    steps: () => stepRows(context),
    ready: async () => readyRows(await withPandas(), context),
    pinning: async () => pinningRows((await withPandas()).bytes, context),
  };
  return runParts(args, Object.entries(parts));
};
