import { parseInputRegion, toHex } from "@conun/vm";
import { WASM_PAGE_BYTES } from "@conun/vm/internal";
import { type FileList, inputFilesOf } from "../../files/file-list.ts";
import { CONTAINER_STEPS_PER_SECOND, type ContainerProgram } from "../../runtimes/container-program.ts";
import type { Execution } from "../../runtimes/runtime.ts";
import { DEFAULT_PATH } from "../images/image.ts";
import { INIT } from "../images/init.ts";
import type { HeldImage } from "./image-store.ts";
import type { ContainerSpec, Reuse } from "./run-arguments.ts";
import { namesDataFolder, SENT_VARIABLE, type SentFiles } from "./sent-files.ts";
import { REUSE_VARIABLE } from "./task-channel.ts";

/** An output is held in memory, and its archive has 32-bit offsets. */
const MAX_OUTPUT_BYTES = 2 ** 31 - 1;
/** Linux refuses an argument of 128 KiB, and usually 2 MiB of them. */
const MAX_WORD_BYTES = 130_000;
const MAX_COMMAND_BYTES = 2 ** 20;
/** These libraries would otherwise start a thread for each of the machine's cores. */
const THREAD_VARIABLES = ["OMP", "MKL", "OPENBLAS", "NUMEXPR", "NUMBA", "RAYON"].map((name) => `${name}_NUM_THREADS`);
/** Python's count of processors, and the default of R's `mclapply`. */
const PROCESSOR_VARIABLES = ["PYTHON_CPU_COUNT", "MC_CORES"];
/** Without root, a task is user 0 but cannot change owners. tar then behaves as it does for every other user. */
const TAR_OPTIONS = "TAR_OPTIONS=--no-same-owner --no-same-permissions";
/** The default value of {@link REUSE_VARIABLE}, which asks the init program to take further tasks. */
const COMMAND_MODE = "command";

/** The program's command, or else the image's. */
export const commandOf = ({ command }: ContainerProgram, { settings }: HeldImage): readonly string[] =>
  command.length > 0 ? command : [...(settings.Entrypoint ?? []), ...(settings.Cmd ?? [])];

/** What takes further tasks in a container, if anything does: docs/design/containers.md, "Reuse". */
function serverOf(
  program: ContainerProgram,
  command: readonly string[],
  environment: readonly string[],
): "init" | "launcher" | "kept process" | undefined {
  const mode = environment.findLast((entry) => entry.startsWith(`${REUSE_VARIABLE}=`))?.split("=")[1] ?? COMMAND_MODE;
  if (mode === COMMAND_MODE) return command[0] === INIT ? "init" : undefined;
  // A program's command replaces the image's launcher.
  if (mode === "nothing" || program.command.length > 0) return undefined;
  return mode === "process" ? "kept process" : "launcher";
}

export interface TaskSpec extends Omit<ContainerSpec, "devices"> {
  /** The input files to fetch first. */
  readonly files: FileList | undefined;
}

/** The container of one task. @throws Error if no machine could start it. */
export function taskSpec(
  program: ContainerProgram,
  image: HeldImage,
  { region, limits, onLog, storeFiles }: Execution,
  { sent, storesFiles }: { readonly sent?: SentFiles | undefined; readonly storesFiles?: boolean | undefined } = {},
): TaskSpec {
  const { stdin, args, seed } = parseInputRegion(region);
  const { threads, processes, diskBytes, gpuToolkit } = program;
  // The first argument is the program's name.
  const command = [...commandOf(program, image), ...args.slice(1)];
  const environment = [
    `PATH=${DEFAULT_PATH}`,
    TAR_OPTIONS,
    ...(image.settings.Env ?? []),
    "HOME=/tmp",
    "USER=task",
    ...[...THREAD_VARIABLES, ...PROCESSOR_VARIABLES].map((name) => `${name}=${threads}`),
    // A task checks by this variable that it can use its GPU.
    ...(gpuToolkit ? [`CONUN_${gpuToolkit.name.toUpperCase()}=${gpuToolkit.version}`] : []),
    ...Object.entries(program.environment).map(([name, value]) => `${name}=${value}`),
    `CONUN_SEED=${toHex(seed)}`,
  ];
  const declinesFiles = (words: readonly string[]): boolean =>
    environment.includes(`${SENT_VARIABLE}=optional`) && namesDataFolder([...words, ...environment]);
  const isDeclined = declinesFiles(command);
  // The tasks of a container all begin with the same working folder.
  const hasUsualFolder = !isDeclined || declinesFiles(commandOf(program, image));
  const server = hasUsualFolder ? serverOf(program, command, environment) : undefined;
  if (isDeclined) environment.push(`${SENT_VARIABLE}=none`);
  if (server === "init") environment.push(`${REUSE_VARIABLE}=${COMMAND_MODE}`);
  // Each word also costs a pointer, a zero byte and possibly an option's name.
  const sizes = [...command, ...environment].map((word) => Buffer.byteLength(word) + 16);
  if (sizes.some((size) => size > MAX_WORD_BYTES) || sizes.reduce((sum, size) => sum + size) > MAX_COMMAND_BYTES) {
    throw new Error(
      `Arguments and variables are limited to ${MAX_WORD_BYTES} bytes each and ${MAX_COMMAND_BYTES} in all. Pass large data on standard input.`,
    );
  }
  const seconds = Number(limits.steps) / CONTAINER_STEPS_PER_SECOND;
  const [memoryBytes, outputBytes] = [limits.pages * WASM_PAGE_BYTES, Math.min(limits.outputBytes, MAX_OUTPUT_BYTES)];
  const reuse: Reuse | undefined = server && {
    // The init program cannot tell which of its first task's words all tasks share.
    request: { args: (server === "init" ? command : args).slice(1), seed: toHex(seed) },
    keepsState: server === "kept process",
    seedsProcessIds: server === "init",
  };
  const storedBytes = storeFiles !== undefined && storesFiles ? diskBytes : undefined;
  return {
    files: program.inputBytes === undefined ? undefined : (inputFilesOf(args) ?? { files: [], folders: [] }),
    reuse,
    image: image.id,
    sent: isDeclined ? undefined : sent,
    command,
    environment,
    stdin,
    onLog,
    limits: { seconds, memoryBytes, outputBytes, storedBytes, diskBytes, processes, threads },
  };
}
