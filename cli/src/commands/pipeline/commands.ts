import type { Actions } from "@conun/worker-node/cli";
import type { Command } from "commander";
import type { Context } from "../../globals.ts";
import { amount } from "../job/options.ts";

const FILE = "file that says what follows what (docs/guides/jobs.md)";

/** Adds `conun pipeline`: jobs that follow jobs. */
export function addPipelineCommands(program: Command, act: Actions<Context>): void {
  const group = program.command("pipeline").description("jobs whose inputs are outputs of other jobs");
  group
    .command("run")
    .description("run all steps, or go on where they stopped, and write what the last one gives")
    .argument("<file>", FILE)
    .option("--budget <con>", "most that all steps may cost together, in CON; what the file says, else 5", amount)
    .option("--out <folder>", "where results are written; what the file says")
    .action(act(async () => (await import("./run.ts")).runCommand));
  group
    .command("explain")
    .description("say where each step stands, what it cost, and which tasks failed")
    .argument("<file>", FILE)
    .action(act(async () => (await import("./explain.ts")).explainCommand));
}
