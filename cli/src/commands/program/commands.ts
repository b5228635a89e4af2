import type { Actions } from "@conun/worker-node/cli";
import { type Command, Option } from "commander";
import { type Context, collect } from "../../globals.ts";
import { whole } from "../job/options.ts";
import { addSourceOptions, PROGRAM } from "./source.ts";

const LANGUAGES = ["c", "rust", "go", "zig", "ts", "js", "python", "ruby"] as const;

/** Adds `conun program`: what people do with a program before they post it. */
export function addProgramCommands(program: Command, act: Actions<Context>): void {
  const group = program.command("program").description("begin, try and pack programs; those that are known by name");
  group
    .command("new")
    .description("make a folder with a small program, an input for it, and what it should give")
    .argument("<folder>", "where it is made")
    .addOption(new Option("--lang <language>", "language of the program").choices(LANGUAGES).makeOptionMandatory())
    .action(act(async () => (await import("./new.ts")).newCommand));
  addSourceOptions(group.command("check"))
    .description("say whether a program runs, what an input takes, and what it would cost; shows standard error")
    .argument("<program>", PROGRAM)
    .option("--input <file>", "run it here on this standard input, too")
    .option("--expect <file>", "fail unless it prints what this file holds")
    .option("--out <folder>", "where files are written that it leaves in /out")
    .option("--arg <text>", "argument of the program when it is run; repeat it for several", collect)
    .option(
      "--steps <n>",
      "step limit of the run; without it, the most that a task may have",
      whole(1, Number.MAX_SAFE_INTEGER),
    )
    .action(act(async () => (await import("../validate.ts")).validateCommand));
  addSourceOptions(group.command("pack"))
    .description("write a program with its files, or a script, as one .wasm file")
    .argument("<program>", PROGRAM)
    .requiredOption("--out <file>", "the file to write")
    .action(act(async () => (await import("./pack.ts")).packCommand));
  group
    .command("snapshot")
    .description("run a program's preparation once, and write what it is then as a program")
    .argument("<program>", "a .wasm file, or a file or folder in C or C++, that exports both functions; or a script")
    .requiredOption("--out <file>", "the file to write")
    .option("--files <folder>", "files that preparation and tasks find below /data; it may be one file")
    .option("--prepare <export>", "the function that prepares; prepare or wizer.initialize")
    .option("--start <export>", "the function that each task runs; run, wizer.resume or _start")
    .action(act(async () => (await import("./snapshot.ts")).snapshotCommand));
  group
    .command("list")
    .description("show the programs that are known by name, and what they cost")
    .action(act(async () => (await import("./list.ts")).listCommand));
}
