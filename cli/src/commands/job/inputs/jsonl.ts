import { basename, resolve } from "node:path";
import type { TaskInput } from "@conun/sdk/internal";
import type { FileTask } from "@conun/sdk/internal/node";
import { jsonMembers } from "@conun/sdk/tables";
import { z } from "zod";
import { cliError } from "../../../errors.ts";
import { refuseProgramName } from "./arguments.ts";
import { type JsonValue, jsonValues } from "./json-values.ts";
import { excerpt, type Reading, type Text } from "./reading.ts";

const SEED = 'must be a non-negative whole number, or "0x" and up to 64 hexadecimal digits';

const argumentList = z.array(
  z.union([z.string(), z.number(), z.boolean()], "must be text or a number").transform(String),
);

const jsonTask = z.strictObject({
  stdin: z.string().optional(),
  /** Standard input as bytes, in base64. */
  stdinBase64: z.base64().optional(),
  /** What follows the program's name. */
  args: argumentList.optional(),
  /** The name that the program is called by, and what follows it. */
  argv: argumentList.optional(),
  /** Seed of the random stream. */
  seed: z
    .union([z.int(SEED).min(0, SEED), z.string().regex(/^(0x[0-9a-fA-F]{1,64}|\d{1,77})$/, SEED)], SEED)
    .transform((seed) => `0x${BigInt(seed).toString(16).padStart(64, "0")}` as const)
    .optional(),
});

/** Released files may have plain values with these keys, so they alone do not make a task. */
const jsonFileTask = jsonTask.extend({
  /** Local files and folders, by their names below /in. */
  files: z.record(z.string(), z.string().min(1)).optional(),
  stdinFile: z.string().min(1).optional(),
});

/**
 * Inputs that JSON describes: tasks with standard input, arguments and seed, or values of the program's own, which it reads
 * as they are. The first value tells which.
 *
 * @param program Its file.
 * @throws CliError USAGE naming the line, INPUTS_EMPTY.
 */
export async function readJson(text: Text, program: string): Promise<Reading> {
  const rows = async function* (): AsyncGenerator<readonly string[]> {
    for await (const value of jsonValues(text)) yield [value.text];
  };
  for await (const { value } of jsonValues(text)) {
    const reading = isTask(value) ? await readTasks(text, program) : readValues(text);
    return { ...reading, rows: { columns: ["input"], read: rows } };
  }
  throw cliError("INPUTS_EMPTY", `${text.name} contains no tasks.`);
}

/** Parameters have a seed, too: by itself it makes a task only where there is nothing else. */
function isTask(value: unknown): boolean {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return false;
  const keys = Object.keys(value).filter((key) => key !== "seed");
  return keys.length === 0 || keys.some((key) => Object.hasOwn(jsonTask.shape, key));
}

function readValues(source: Text): Omit<Reading, "rows"> {
  const read = async function* (): AsyncGenerator<TaskInput> {
    for await (const { value, text } of jsonValues(source)) yield typeof value === "string" ? value : text;
  };
  const note = `${source.name} has no "stdin" or "args": each task reads one of its values from standard input`;
  return { read, notes: () => [note], variant: () => [] };
}

async function readTasks(text: Text, program: string): Promise<Omit<Reading, "rows">> {
  const firsts = async function* (): AsyncGenerator<string> {
    for await (const value of jsonValues(text)) yield* parseTask(value).args?.slice(0, 1) ?? [];
  };
  await refuseProgramName(text.name, program, firsts());
  const name = basename(program);
  /** The first task's `args`. */
  let completed: readonly string[] | undefined;
  const withName = (args: readonly string[] | undefined): readonly string[] | undefined => {
    if (args === undefined || args.length === 0) return args;
    completed ??= args;
    return [name, ...args];
  };
  const read = async function* (): AsyncGenerator<FileTask> {
    for await (const value of jsonValues(text)) {
      const { stdin = "", stdinBase64, stdinFile, files = {}, args: given, argv, seed } = parseTask(value);
      const args = argv ?? withName(given);
      const local = Object.entries(files).map(([inTask, path]) => [inTask, resolve(text.folder, path)]);
      const bytes = stdinBase64 === undefined ? stdin : Buffer.from(stdinBase64, "base64");
      yield {
        ...(stdinFile === undefined ? { stdin: bytes } : { stdinFile: resolve(text.folder, stdinFile) }),
        ...(local.length === 0 ? {} : { files: Object.fromEntries(local) }),
        ...(args === undefined ? {} : { args }),
        ...(seed === undefined ? {} : { seed }),
      };
    }
  };
  const notes = (): readonly string[] =>
    completed === undefined ? [] : [`tasks run like this one: ${excerpt([name, ...completed].join(" "))}`];
  return { read, notes, variant: () => (completed === undefined ? [] : [name]) };
}

function parseTask({ value, text, where }: JsonValue): z.infer<typeof jsonFileTask> {
  const result = jsonFileTask.safeParse(value);
  if (!result.success) {
    const problems = result.error.issues.map(({ path, message }) => `${path.join(".")} ${message}`.trim());
    throw cliError("USAGE", `${where}: ${excerpt(problems.join("; "))}.`, {
      hint: 'A task is an object like {"stdin": "text", "args": ["--depth", "3"], "seed": 1}, with any of these fields. With --lines instead of --jsonl, the program reads each line unchanged.',
    });
  }
  for (const [one, other] of [
    ["stdin", "stdinBase64"],
    ["stdin", "stdinFile"],
    ["stdinBase64", "stdinFile"],
    ["args", "argv"],
  ] as const) {
    if (one in result.data && other in result.data) throw cliError("USAGE", `${where} has both ${one} and ${other}.`);
  }
  const key = "argv" in result.data ? "argv" : "args";
  return key in result.data ? { ...result.data, [key]: writtenArguments(text, key) } : result.data;
}

/** Numbers keep their digits: parsing would make `1` of `1.0`, and round long integers. */
function writtenArguments(task: string, key: string): string[] {
  const [, list = "[]"] = jsonMembers(task)?.findLast(([name]) => name === key) ?? [];
  return (jsonMembers(list) ?? []).map(([, written]) => (written.startsWith('"') ? JSON.parse(written) : written));
}
