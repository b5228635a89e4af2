import type { Actions } from "@conun/cli-kit/internal";
import { type Command, Option } from "commander";
import { type Context, collect } from "../../globals.ts";
import { whole } from "../job/options.ts";
import { addFilesOptions, addSourceOptions, PROGRAM } from "./source.ts";

const LANGUAGES = ["c", "rust", "go", "zig", "ts", "js", "python", "ruby"] as const;

/** Adds `conun program`: what people do with a program before they post it. */
export function addProgramCommands(program: Command, act: Actions<Context>): void {
  const group = program
    .command("program")
    .description("create, test and pack programs, and list those available by name");
  group
    .command("new")
    .description("create a folder with a small program, an input and the expected output")
    .argument("<folder>", "folder to create")
    .addOption(new Option("--lang <language>", "language of the program").choices(LANGUAGES).makeOptionMandatory())
    .action(act(async () => (await import("./new.ts")).newCommand));
  addSourceOptions(group.command("check"))
    .description("check that a program runs, measure it on an input and estimate its cost; shows standard error")
    .argument("<program>", PROGRAM)
    .option("--input <file>", "also run it locally with this file as standard input")
    .option("--expect <file>", "fail unless the output matches this file")
    .option("--out <folder>", "folder for the files that the program writes to /out")
    .option("--arg <text>", "argument for the program (repeatable)", collect)
    .option("--steps <n>", "step limit of the run (default: the maximum for a task)", whole(1, Number.MAX_SAFE_INTEGER))
    .option(
      "--native",
      "also run the source UNSANDBOXED, up to 8 times, with your own interpreter or compiler, and fail if the results differ; only for code that you trust",
    )
    .option("--interpreter <path>", "interpreter or compiler for --native (default: python3, node, ruby, cc or c++)")
    .option("--native-seconds <n>", "time limit of each native run (default: 60)", whole(1, 86_400))
    .action(act(async () => (await import("../validate.ts")).validateCommand));
  addSourceOptions(group.command("pack"))
    .description("pack a script, or a program and its files, into one .wasm file")
    .argument("<program>", PROGRAM)
    .requiredOption("--out <file>", "the file to write")
    .action(act(async () => (await import("./pack.ts")).packCommand));
  addFilesOptions(group.command("snapshot"))
    .description("run a program's initialization once, and save the resulting state as a new program")
    .argument("<program>", "a .wasm file, or a file or folder in C or C++, that exports both functions; or a script")
    .requiredOption("--out <file>", "the file to write")
    .option("--prepare <export>", "initialization function (default: prepare or wizer.initialize)")
    .option("--start <export>", "function that each task runs (default: run, wizer.resume or _start)")
    .action(act(async () => (await import("./snapshot.ts")).snapshotCommand));
  group
    .command("list")
    .description("list the programs available by name, with their cost")
    .action(act(async () => (await import("./list.ts")).listCommand));
}
