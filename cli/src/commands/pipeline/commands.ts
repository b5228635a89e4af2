import type { Actions } from "@conun/cli-kit/internal";
import type { Command } from "commander";
import type { Context } from "../../globals.ts";
import { survivingOutages } from "../../outages.ts";
import { addConfidenceOption } from "../job/flags.ts";
import { addCheckOptions, addFinalOption, compute } from "../job/options.ts";

const FILE = "pipeline file in TOML (see docs/guides/pipelines.md)";

/** Adds `conun pipeline`: jobs that follow jobs. */
export function addPipelineCommands(program: Command, act: Actions<Context>): void {
  const group = program.command("pipeline").description("run jobs whose inputs are the outputs of other jobs");
  const run = group
    .command("run")
    .description("run or resume all steps, and write the results of the last one")
    .argument("<file>", FILE)
    .option(
      "--budget <con>",
      "maximum cost of all steps together, in CON, or thread-hours such as 50h (default: the file's budget, or 5 CON)",
      compute,
    )
    .option("--out <folder>", "folder for the results (default: as in the file)")
    .option("--reuse-mounted", "keep the earlier results of steps that read mounted data, which may have changed");
  addConfidenceOption(addCheckOptions(addFinalOption(run))).action(
    act(async () => survivingOutages((await import("./run.ts")).runCommand)),
  );
  group
    .command("explain")
    .description("show each step's status, cost and failed tasks")
    .argument("<file>", FILE)
    .action(act(async () => (await import("./explain.ts")).explainCommand));
  group
    .command("cancel")
    .description("close the jobs of all steps, and start no further step")
    .argument("<file>", FILE)
    .option("--now", "also stop running tasks; their work is lost")
    .action(act(async () => (await import("./cancel.ts")).cancelCommand));
}
