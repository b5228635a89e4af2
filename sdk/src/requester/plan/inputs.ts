import type { TaskInput as Task } from "@conun/vm";
import { failure } from "../../errors/failure.ts";
import { filesOf, inputFilesOf } from "../../files/file-list.ts";
import type { Hex } from "../../protocol/primitives.ts";
import { totalSize } from "../../sizes.ts";
import type { PublishedTask } from "../../storage/publish/regions.ts";
import { deriveSeed } from "../../storage/publish/seeds.ts";
import { requireSeed } from "./job-seed.ts";

/** Bytes that are read when their task's turn comes: a browser's `File`, a `Blob`, or something like them. */
export type LazyBytes = Pick<Blob, "size" | "arrayBuffer">;

/** What a program reads from standard input; text is UTF-8. */
export type Stdin = Uint8Array | string | LazyBytes;

/** The input of one task: standard input alone, or with arguments and the seed of its random stream. */
export type TaskInput =
  | Stdin
  | {
      readonly stdin?: Stdin | undefined;
      /** As `argv` in C: the first one stands for the program's name, as in `["fit.py", "--depth", "3"]`. */
      readonly args?: readonly string[] | undefined;
      /** 32 bytes; if left out, derived from the task's index, its input and the job's `seed`. */
      readonly seed?: Hex | Uint8Array | undefined;
    };

/** A container task that gets files or folders of this machine, of any size. */
export type FileTask = Exclude<TaskInput, Stdin> & {
  /** Local paths, by the name under which the task finds them in /in. */
  readonly files?: Readonly<Record<string, string>> | undefined;
  /** In place of `stdin`: the path of a local file. */
  readonly stdinFile?: string | undefined;
};

export const namesLocalFiles = (
  input: TaskInput | FileTask,
): input is FileTask & ({ files: object } | { stdinFile: string }) =>
  ((input as FileTask).files ?? (input as FileTask).stdinFile) !== undefined;

export const argsOf = (input: TaskInput): readonly string[] => (isStdin(input) ? [] : (input.args ?? []));

export const stdinOf = (input: TaskInput): Stdin | undefined => (isStdin(input) ? input : input.stdin);

export const withStdin = (input: TaskInput, stdin: Stdin): TaskInput => (isStdin(input) ? stdin : { ...input, stdin });

/** The inputs of a job's tasks; large jobs come as a generator and are never held in memory as a whole. */
export type TaskInputs = Iterable<TaskInput> | AsyncIterable<TaskInput>;

const utf8 = new TextEncoder();
const NOTHING = new Uint8Array(0);

/**
 * A task as the machine takes it.
 *
 * @param program What a task without arguments has as its first one; left as it is if there is none.
 */
export function toTask(input: TaskInput, program?: string): PublishedTask {
  if (namesLocalFiles(input)) {
    throw failure("ARGUMENT_INVALID", "inputs: a task names local files, which are not read here.", {
      hint: "Give the tasks as an array to `map` of @conun/sdk/node.",
    });
  }
  const { stdin = NOTHING, args = [], seed } = isStdin(input) ? { stdin: input } : input;
  const named = args.length === 0 && program !== undefined ? [program] : args;
  const rest = { ...(named.length === 0 ? {} : { args: named }), ...(seed === undefined ? {} : { seed }) };
  if (typeof stdin === "string") return { stdin: utf8.encode(stdin), ...rest };
  if (stdin instanceof Uint8Array) return { stdin, ...rest };
  return async () => ({ stdin: new Uint8Array(await stdin.arrayBuffer()), ...rest });
}

/** The contents of a task, which may have to be read first. */
export const readTask = async (task: PublishedTask): Promise<Task> => (typeof task === "function" ? task() : task);

/** A task with the seed that it has at an index of a job. */
export function seeded(
  task: PublishedTask,
  index: number,
  jobSeed: bigint | number | "index" | undefined,
): PublishedTask {
  const withSeed = (read: Task): Task => ({ ...read, seed: read.seed ?? deriveSeed(read, index, jobSeed) });
  return typeof task === "function" ? async () => withSeed(await task()) : withSeed(task);
}

function isStdin(input: TaskInput): input is Stdin {
  return typeof input === "string" || input instanceof Uint8Array || "arrayBuffer" in input;
}

/** A task with its place in the job, and the bytes of its input and arguments. */
export interface SizedTask {
  readonly index: number;
  readonly size: number;
  readonly task: PublishedTask;
}

/** What is known of the inputs that were read so far. */
export interface InputSizes {
  readonly count: number;
  readonly meanSize: number;
  /** Of several the last: where parameters are tried in turn, they mostly grow. */
  readonly largest: SizedTask | undefined;
  /** Some small inputs at even distances. */
  readonly spread?: readonly SizedTask[];
}

/** The first inputs of a job, and all of them, read once: the first are kept and handed out again. */
export interface PeekedInputs {
  readonly first: readonly SizedTask[];
  readonly all: Iterable<PublishedTask> | AsyncIterable<PublishedTask>;
  /** Of the first, and of all others that were taken since. No file is read for it. */
  sizes(): InputSizes;
  /** Whether any of those inputs has no seed of its own. */
  usesJobSeed(): boolean;
  /** Before `all` is used, reads on up to {@link READ_AHEAD}. Returns whether `sizes` then covers every input. */
  readAhead(): Promise<boolean>;
}

/** Inputs, and bytes of those that are not files, that are held in memory to plan a job before its upload. */
const READ_AHEAD = { inputs: 100_000, bytes: 64 * 2 ** 20 } as const;
/** How many inputs from all over a job are kept at most, and the bytes of each. */
const SPREAD = { inputs: 16, bytes: 2 ** 20 } as const;

/**
 * Reads the first `count` inputs ahead. What is synchronous stays so: awaiting a million inputs costs seconds.
 *
 * @param program Name of the program, for tasks without arguments.
 * @param seed That of the job.
 */
export async function peekInputs(
  inputs: TaskInputs,
  count: number,
  program: string,
  seed: bigint | number | "index",
): Promise<PeekedInputs> {
  requireSeed(seed);
  let [seen, bytes] = [0, 0];
  let largest: SizedTask | undefined;
  let spread: SizedTask[] = [];
  let stride = 1;
  let usesJobSeed = false;
  const see = (input: TaskInput): SizedTask => {
    usesJobSeed ||= isStdin(input) || input.seed === undefined;
    const index = seen++;
    const sized = { index, size: sizeOf(input), task: seeded(toTask(input, program), index, seed) };
    bytes += sized.size;
    if (sized.size >= (largest?.size ?? 0)) largest = sized;
    if (index % stride === 0 && sized.size <= SPREAD.bytes) spread.push(sized);
    if (spread.length > SPREAD.inputs) {
      stride *= 2;
      spread = spread.filter((kept) => kept.index % stride === 0);
    }
    return sized;
  };
  const iterator = Symbol.asyncIterator in inputs ? inputs[Symbol.asyncIterator]() : inputs[Symbol.iterator]();
  const first: SizedTask[] = [];
  while (first.length < count) {
    const { done, value } = await iterator.next();
    if (done) break;
    first.push(see(value));
  }
  const rest = Symbol.asyncIterator in inputs ? restAsync : restSync;
  const kept = first.map(({ task }) => task);
  return {
    first,
    all: rest(kept, iterator as never, (input) => see(input).task),
    sizes: () => ({ count: seen, meanSize: bytes / seen, largest, spread: [...spread] }),
    usesJobSeed: () => usesJobSeed,
    readAhead: async () => {
      for (let held = 0; seen <= READ_AHEAD.inputs && held <= READ_AHEAD.bytes;) {
        const { done, value } = await iterator.next();
        if (done) return true;
        const { task, size } = see(value);
        kept.push(task);
        if (typeof task !== "function") held += size;
      }
      return false;
    },
  };
}

/** Bytes of an input, its arguments and its files; of text, its characters. */
function sizeOf(input: TaskInput): number {
  const { stdin = NOTHING, args = [] } = isStdin(input) ? { stdin: input } : input;
  const size = typeof stdin === "string" || stdin instanceof Uint8Array ? stdin.length : stdin.size;
  const list = inputFilesOf(args);
  return args.reduce((sum, { length }) => sum + length, size + (list === undefined ? 0 : totalSize(filesOf(list))));
}

function* restSync(
  first: readonly PublishedTask[],
  iterator: Iterator<TaskInput>,
  task: (input: TaskInput) => PublishedTask,
): Generator<PublishedTask> {
  try {
    yield* first;
    for (let step = iterator.next(); !step.done; step = iterator.next()) yield task(step.value);
  } finally {
    iterator.return?.();
  }
}

async function* restAsync(
  first: readonly PublishedTask[],
  iterator: AsyncIterator<TaskInput>,
  task: (input: TaskInput) => PublishedTask,
): AsyncGenerator<PublishedTask> {
  try {
    yield* first;
    for (let step = await iterator.next(); !step.done; step = await iterator.next()) yield task(step.value);
  } finally {
    await iterator.return?.();
  }
}
