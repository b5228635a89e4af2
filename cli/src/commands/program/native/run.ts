import { constants } from "node:fs";
import { cp, lstat, mkdir, mkdtemp, readdir, readFile, rm, stat, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { type FilesOptions, listFiles, rawPath } from "@conun/sdk/internal/node";
import { MOST_PACKED_BYTES } from "@conun/sdk/scripts";
import { decodeName } from "@conun/vm/internal";
import { cliError } from "../../../errors.ts";
import { wordsOf } from "../../../output/words.ts";
import type { Run } from "./compare.ts";
import { MAX_OUTPUT_BYTES, type ProcessOptions, type ProcessResult, runProcess } from "./process.ts";
import { type NativeProgram, TOOLS } from "./program.ts";

export interface NativeTask extends Omit<ProcessOptions, "cwd"> {
  readonly program: NativeProgram;
  /** The files that are packed with it, by their paths in its folder. */
  readonly modules: readonly string[];
  readonly files?: FilesOptions | undefined;
  readonly args: readonly string[];
  /** The interpreter or compiler, if not the language's usual one. */
  readonly interpreter?: string | undefined;
}

export interface NativeRun extends Run {
  readonly stderr: string;
}

/** The start of a string literal that names one of the sandbox's folders. */
const SANDBOX_PATH = /(["'`])\/(data|out)(?=[/"'`])/g;
const COPY = { dereference: true, mode: constants.COPYFILE_FICLONE };
/** The standards of the sandbox's compiler. A system's compiler may default to others, as GCC 16 does to C23. */
const AS_C = ["-x", "c", "-std=gnu17"];
const AS_CXX = ["-x", "c++", "-std=gnu++20"];

/**
 * Runs a program once, outside the sandbox, in a temporary folder that holds a copy of its files.
 *
 * @throws CliError USAGE if the interpreter is missing; PROGRAM_FAILED if the run exceeds a limit or does not compile.
 */
export async function runNatively(task: NativeTask): Promise<NativeRun> {
  const root = await mkdtemp(join(tmpdir(), "conun-native-"));
  try {
    const [work, out] = [join(root, "work"), join(root, "out")];
    await Promise.all([work, out, join(root, "data")].map((folder) => mkdir(folder)));
    if (task.files !== undefined) await copyFiles(task.files, root);
    const command = await commandOf(task, root);
    const before = await filesIn(work);
    const { exit, stdout, stderr } = await runLimited([...command, ...task.args], { ...task, cwd: work });
    const changed = [...(await filesIn(work))].filter(([name, { stamp }]) => before.get(name)?.stamp !== stamp);
    const written = [...changed, ...(await filesIn(out))];
    if (written.reduce((sum, [, { size }]) => sum + size, 0) > MAX_OUTPUT_BYTES) throw tooMuchOutput();
    const files = new Map<string, Uint8Array>();
    for (const [name, { path }] of written) files.set(name, await readFile(rawPath(path)));
    return { exit, stdout, stderr, files };
  } finally {
    await rm(root, { recursive: true, force: true, maxRetries: 3 });
  }
}

/** As in the sandbox, a file is found by its bare name, below `/data`, and below `data`. */
async function copyFiles(options: FilesOptions, root: string): Promise<void> {
  const { files } = await listFiles(options, MOST_PACKED_BYTES);
  if (files.length === 0) return;
  for (const { name, path } of files)
    for (const folder of ["work", "data"]) await cp(path, join(root, folder, name), COPY);
  const alias = join(root, "work", "data");
  if (!(await lstat(alias).catch(() => undefined))) await symlink(join(root, "data"), alias, "junction");
}

/** Copies the sources, with `/data` and `/out` redirected to the temporary folder, and compiles them if necessary. */
async function commandOf(task: NativeTask, root: string): Promise<string[]> {
  const { language, name, folder, source } = task.program;
  const { interpreter = TOOLS[language] } = task;
  const tool = interpreter === basename(interpreter) ? interpreter : resolve(interpreter);
  // Latin-1 keeps the bytes of any encoding.
  const target = Buffer.from(root.replaceAll(sep, "/")).toString("latin1");
  const redirected = (bytes: Buffer): Buffer =>
    Buffer.from(
      bytes.toString("latin1").replace(SANDBOX_PATH, (_, quote, to) => `${quote}${target}/${to}`),
      "latin1",
    );
  // Node finds packages and the module type from the script's own place.
  if (language === "javascript" && folder !== undefined && redirected(source).equals(source))
    return [tool, join(folder, name)];

  const work = join(root, "work");
  const names = [name, ...task.modules];
  for (const one of names) {
    const bytes = one === name || folder === undefined ? source : await readFile(join(folder, one));
    await mkdir(dirname(join(work, one)), { recursive: true });
    await writeFile(join(work, one), redirected(bytes));
  }
  if (language !== "c" && language !== "cxx") return [tool, join(work, name)];

  const executable = join(root, "program.exe");
  const headers = new Set([".", "include", "src", ...names.map(dirname)]);
  const includes = [...headers].map((one) => `-I${resolve(folder ?? ".", one)}`);
  const flags = (process.env.CONUN_CFLAGS?.match(/\S+/g) ?? []).filter((flag) => flag !== "-msimd128");
  const compile = async (...args: string[]): Promise<void> => {
    const command = [tool, "-O2", "-w", "-pthread", ...args];
    const { exit, stderr } = await runLimited(command, { ...task, cwd: process.cwd(), stdin: undefined });
    if (exit === 0) return;
    throw cliError("PROGRAM_FAILED", `${tool} cannot compile ${name}:\n${wordsOf(Buffer.from(stderr))}`, {
      hint: "Choose another compiler with --interpreter, or add flags with CONUN_CFLAGS.",
    });
  };
  // Each file is compiled alone, because clang refuses one language's standard for a file in the other.
  const objects: string[] = [];
  for (const one of names) {
    const object = join(root, `${objects.length}.o`);
    await compile("-c", ...(one.endsWith(".c") ? AS_C : AS_CXX), ...includes, ...flags, join(work, one), "-o", object);
    objects.push(object);
  }
  await compile(...objects, ...flags, "-o", executable, "-lm");
  return [executable];
}

async function runLimited(command: readonly string[], options: ProcessOptions): Promise<ProcessResult> {
  const result = await runProcess(command, options).catch((cause: unknown) => {
    options.signal?.throwIfAborted();
    throw cliError("USAGE", `--native needs ${command[0]}, which cannot be started.`, {
      cause,
      hint: "Install it, or give the path of your interpreter or compiler with --interpreter.",
    });
  });
  if (result.exceeded === "output") throw tooMuchOutput();
  if (result.exceeded === undefined) return result;
  throw cliError("PROGRAM_FAILED", `The native run was stopped after ${options.seconds} s, so nothing was compared.`, {
    hint: "Use a smaller input, or raise --native-seconds.",
  });
}

const tooMuchOutput = (): Error =>
  cliError(
    "PROGRAM_FAILED",
    `The native run wrote more than ${MAX_OUTPUT_BYTES / 2 ** 20} MiB, so nothing was compared.`,
    {
      hint: "Use a smaller input.",
    },
  );

interface Found {
  readonly path: string;
  readonly size: number;
  /** Changes when the file is written. */
  readonly stamp: string;
}

/** The regular files below a folder, by their paths in it. */
async function filesIn(folder: string): Promise<Map<string, Found>> {
  const found = new Map<string, Found>();
  const folders = [folder];
  for (const parent of folders) {
    for (const entry of await readdir(rawPath(parent), { withFileTypes: true, encoding: "buffer" })) {
      const path = join(parent, decodeName(entry.name));
      if (entry.isDirectory()) folders.push(path);
      if (!entry.isFile() || basename(parent) === "__pycache__") continue;
      const { size, mtimeMs } = await stat(rawPath(path));
      found.set(relative(folder, path).replaceAll(sep, "/"), { path, size, stamp: `${size} ${mtimeMs}` });
    }
  }
  return found;
}
