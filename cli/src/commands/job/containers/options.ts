/** The options of pool, private and container jobs. */
import { whole } from "@conun/cli-kit";
import { type Command, InvalidArgumentError, Option } from "commander";

/** MiB. The most memory or disk that a container can ask for: 16 TiB. */
export const MAX_CONTAINER_MIB: number = 2 ** 24;

export interface ContainerOptions {
  readonly native?: boolean | undefined;
  readonly image?: string | undefined;
  /** The words after `--`, with `--image`. */
  readonly command?: readonly string[] | undefined;
  readonly base?: string | undefined;
  readonly python?: string | undefined;
  readonly threads?: number | undefined;
  readonly processes?: number | undefined;
  readonly gpus?: number | undefined;
  /** MiB, as `disk`. */
  readonly gpuMemory?: number | undefined;
  readonly disk?: number | undefined;
}

export interface CompareOptions {
  readonly tolerance?: number | undefined;
  /** Path of a script. */
  readonly compare?: string | undefined;
}

export const isContainerJob = ({ native, image }: ContainerOptions): boolean => native === true || image !== undefined;

/** Adds the options of commands that post a program. */
export function addContainerOptions(command: Command): Command {
  return command
    .option(
      "--pool <pool>",
      "only members of this pool may run the tasks: its number, NUMBER@MANAGER, or the name of one of your own",
    )
    .option("--private", "encrypt program, files, inputs and results to the pool's members")
    .option(
      "--native",
      "run a Python script in containers, with its compiled packages; results rest on trust in the pool",
    )
    .addOption(
      new Option(
        "--image <path>",
        "run this OCI image (folder or archive) instead of a program, with the command after --; results rest on trust in the pool",
      ).conflicts(["native", "lang", "requirements"]),
    )
    .option("--base <image>", "with --native: saved image that has Python (default: Python from conda-forge)")
    .option("--python <version>", "with --native: Python version, such as 3.12", pythonVersion)
    .option("--threads <n>", "containers: CPU threads per task (default: 1)", whole(1, 1024))
    .option(
      "--processes <n>",
      "containers: limit on a task's processes and threads (default: 256, plus 16 per thread)",
      whole(1, 65_536),
    )
    .option("--gpus <n>", "containers: GPUs per task (default: 0, or 1 with --gpu-memory)", whole(0, 16))
    .option("--gpu-memory <mib>", "containers: least memory of each GPU, in MiB", whole(1, MAX_CONTAINER_MIB))
    .option("--disk <mib>", "containers: disk limit per task, in MiB (default: 1024)", whole(1, MAX_CONTAINER_MIB));
}

export function addCompareOptions(command: Command): Command {
  return command
    .option(
      "--tolerance <difference>",
      "containers: relative difference up to which spot checks count numbers as equal; 0 compares bytes (default: 0.0001)",
      tolerance,
    )
    .addOption(
      new Option(
        "--compare <script>",
        "containers: local script that gets the paths of two results, and exits with 0 if they agree and 1 if not",
      ).conflicts("tolerance"),
    );
}

/**
 * Lets `--image PATH -- COMMAND` take the place of a command's program argument. Without `--image`, `--` only ends the
 * options. Call it after the arguments are added.
 *
 * @param program Whether the command needs either.
 */
export function acceptImageCommand(command: Command, program: "required" | "optional"): Command {
  const names = command.registeredArguments.map((argument) => argument.name());
  const at = names.indexOf("program");
  return command.allowExcessArguments().hook("preAction", () => {
    const { image } = command.opts<ContainerOptions>();
    const words = image === undefined ? [] : wordsAfterDashes(command);
    const given = command.args.slice(0, command.args.length - words.length);
    if (image !== undefined) {
      if (given.length < at) command.error(`error: missing required argument '${names[given.length]}'`);
      if (given.length >= names.length)
        command.error(`error: with --image, put the command after --; unexpected '${given[names.length - 1]}'`);
      command.setOptionValue("command", words);
      command.processedArgs = names.map((_, i) => given.toSpliced(at, 0, image)[i]);
    } else if (given.length > names.length) {
      const expected = `${names.length} argument${names.length === 1 ? "" : "s"}`;
      const hint = wordsAfterDashes(command).length === 0 ? "" : " A command after -- needs --image.";
      command.error(
        `error: too many arguments for '${command.name()}'. Expected ${expected} but got ${given.length}.${hint}`,
      );
    } else if (program === "required" && given.length <= at)
      command.error("error: missing required argument 'program'");
  });
}

/** Commander keeps these words, but not where they begin. A `--` that is an option's value is skipped. */
function wordsAfterDashes(command: Command): readonly string[] {
  let root = command;
  while (root.parent !== null) root = root.parent;
  const { rawArgs } = root as Command & { readonly rawArgs: readonly string[] };
  const tails = rawArgs.flatMap((word, at) => (word === "--" ? [rawArgs.slice(at + 1)] : []));
  return tails.find((tail) => tail.every((word, i) => word === command.args.at(i - tail.length))) ?? [];
}

function pythonVersion(text: string): string {
  if (/^3\.\d{1,2}$/.test(text)) return text;
  throw new InvalidArgumentError("It must be a Python version such as 3.12.");
}

function tolerance(text: string): number {
  const number = Number(text);
  if (text.trim() !== "" && number >= 0 && number < 1) return number;
  throw new InvalidArgumentError("It must be a number from 0 to below 1, such as 1e-4.");
}
