import type { Actions } from "@conun/cli-kit/internal";
import type { Command } from "commander";
import { type Context, collect } from "../../globals.ts";
import { whole } from "../job/options.ts";
import { addSourceOptions, PROGRAM } from "../program/source.ts";

const MAX_COUNT = Number.MAX_SAFE_INTEGER;

/** Adds `conun vm`: programs on the interpreter of the machine, and single steps of them on its contract. */
export function addVmCommands(program: Command, act: Actions<Context>): void {
  const vm = program.command("vm").description("run a program step by step on the virtual machine used in disputes");
  const add = (name: string, description: string): Command =>
    addSourceOptions(vm.command(name))
      .description(description)
      .argument("<program>", PROGRAM)
      .option(
        "--input <file>",
        "file to use as the program's standard input (default: this command's, if it is a pipe or a file)",
      )
      .option("--arg <text>", "argument for the program (repeatable)", collect)
      .option("--steps <n>", "step limit, in metered steps", whole(0, MAX_COUNT), 10_000_000_000)
      .option("--pages <n>", "memory limit in pages of 64 KiB", whole(0, 65_536), 16_384)
      .option("--max-output <bytes>", "output limit", whole(0, 2 ** 32), 2 ** 24);

  add("run", "run a program to completion on the interpreter, and compare with the engine").action(
    act(async () => (await import("./run.ts")).vmRunCommand),
  );
  add("trace", "print instructions with their operands, function and location")
    .option("--from <step>", "first machine step to print, from 0", whole(0, MAX_COUNT), 0)
    .option("--count <n>", "number of steps to print", whole(1, 1_000_000), 100)
    .action(act(async () => (await import("./trace.ts")).vmTraceCommand));
  add("state", "print the registers, region roots and state hash")
    .option("--step <n>", "stop before this machine step, from 0 (default: the end)", whole(0, MAX_COUNT))
    .action(act(async () => (await import("./state.ts")).vmStateCommand));
  add("prove", "print a one-step proof: the data that the contract needs to execute that step")
    .requiredOption("--step <n>", "machine step, from 0", whole(0, MAX_COUNT))
    .option("--out <file>", "file for the proof (default: standard output)")
    .action(act(async () => (await import("./prove.ts")).vmProveCommand));
  add("verify", "execute a step on the one-step verifier contract, and compare the result with the interpreter's")
    .requiredOption("--step <n>", "machine step, from 0", whole(0, MAX_COUNT))
    .option("--proof <file>", "file with the one-step proof (default: generate it)")
    .action(act(async () => (await import("./verify.ts")).vmVerifyCommand));
}
