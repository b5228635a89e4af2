/** The flags of a job request. Their names, values and conflicts come from the SDK's schema. */
import { CONFLICTS, FIELD_NAMES, FIELDS, type FieldName, flagOf, type ValueType } from "@conun/sdk/internal/request";
import { type Command, InvalidArgumentError, Option } from "commander";

const HELP: Record<FieldName, readonly [description: string, placeholder?: string]> = {
  budget: ["maximum cost of the job, in CON or in thread-hours such as 50h (default: the suggested budget)", "con"],
  resolver: [
    "how results are verified: votes (quorum job), proofs (optimistic job with fraud proofs), or a dispute resolver's address (default: proofs, if they support the tasks)",
    "who",
  ],
  votes: [
    "post a quorum job, like --resolver votes; without fraud proofs, a colluding majority can get a wrong result accepted",
  ],
  replicas: ["number of workers that must agree on a batch (default: 1, or 2 without fraud proofs)", "n"],
  retries: ["extra workers that a quorum job asks when results differ (default: 1)", "n"],
  batchSize: ["tasks per batch; a worker claims one batch at a time (default: based on measurement)", "n"],
  taskFee: ["fee per task, in CON (default: the price of 2 ms, plus workers' gas where gas is expensive)", "con"],
  stepPrice: [
    "price per 10^9 steps, in CON (default: the network's price of a thread-hour, at the program's measured speed)",
    "con",
  ],
  bond: ["stake that a worker locks per batch, in CON (default: based on the batch's price)", "con"],
  auditRate: [
    "fraction of batches that one more worker recomputes, 0 to 1 (default: based on price and bond)",
    "share",
  ],
  confidence: [
    "probability that the checks catch a worker that is wrong in a tenth of its results; for WebAssembly, which then has no checkpoints on the market, and for any job in a lab (default: 0.99, except in a trusted lab)",
    "probability",
  ],
  window: [
    "challenge window, from the last result to payment (default: the time needed to find a wrong result)",
    "seconds",
  ],
  steps: ["step limit per task (default: based on measurement)", "n"],
  memory: ["memory limit per task, in MiB (default: 512, at most 4096; for containers 2048)", "mib"],
  maxOutput: ["output limit per task, in MiB (default: 10; for containers, the disk limit)", "mib"],
  seconds: [
    "limit each task to the steps that a slow machine runs in this time (default: tasks run to completion); for containers, the time limit",
    "n",
  ],
  segmentSeconds: ["time between the checkpoints of long tasks; needs --budget (default: about 120)", "n"],
  segmentSteps: ["like --segment-seconds, in steps", "n"],
  sampleSegments: [
    "only sample the segments of long tasks, instead of having a second owner confirm each one; half the price, but unsafe among strangers",
  ],
  relay: [
    "keep the money of long tasks under your own key, and give the storage service none; they then advance only while this command or `job get` runs",
  ],
  checkpoints: ["run each task in one piece, of at most 2^40 steps, even if it is long and there is a --budget"],
  matchTimeout: ["time after which workers can no longer claim batches (default: one day; a week in a lab)", "seconds"],
  executeTimeout: ["time allowed from a claim to its result (default: based on measurement)", "seconds"],
  key: ["idempotency key: the same key never posts twice", "text"],
  name: ["name of the job (default: that of the script or command, unless the job is private)", "text"],
  onNoQuorum: ["what to do with a batch that does not reach a quorum", "what"],
  project: ["research project that the job belongs to; with --budget 0 the job pays no fees", "id"],
  keeper: ["use no storage attester: pay for results without a storage receipt for their outputs"],
  prepaid: ["pay from the prepaid balance; the unspent budget returns to it"],
  pool: [
    "only members of this pool may run the tasks: its number, NUMBER@MANAGER, or the name of your own or the network's, which is the default for container and private jobs",
    "pool",
  ],
  private: ["encrypt program, files, inputs and results to the pool's members"],
  native: ["run a Python or R script in containers, with its compiled packages; results rest on trust in the pool"],
  image: [
    "run this OCI image (folder, archive, or a registry's NAME:TAG) instead of a program, with the command after --; results rest on trust in the pool",
    "path",
  ],
  env: ["build the image from this conda environment.yml, for the command after -- or for a --native script", "file"],
  base: ["with --native: image that has Python (default: Python from conda-forge)", "image"],
  python: ["with --native: Python version, such as 3.12", "version"],
  platform: ["containers: platform of the image (default: that of the pool's machines)", "platform"],
  threads: ["containers: CPU threads per task (default: 1)", "n"],
  processes: ["containers: limit on a task's processes and threads (default: 256, plus 16 per thread)", "n"],
  gpus: ["containers: GPUs per task (default: 0, or 1 with --gpu-memory)", "n"],
  gpuMemory: ["containers: least memory of each GPU, in MiB", "mib"],
  disk: ["containers: disk limit per task, in MiB (default: 1024, plus four times the input files)", "mib"],
  mount: [
    "containers: folders that workers offer, to read below /mnt, separated by commas (with --env, a path below /mnt is enough)",
    "names",
  ],
  models: [
    "containers: Hugging Face models that tasks load by name, as OWNER/NAME[@REVISION][:FILES], separated by commas",
    "names",
  ],
  seed: [
    "seed for the tasks' random numbers: the same seed repeats a run (default: that of the results folder, or else a new one, which `job describe` shows)",
    "n",
  ],
  tolerance: [
    "containers: relative difference up to which spot checks count numbers as equal; 0 compares bytes (default: 0.0001)",
    "difference",
  ],
  compare: [
    "containers: local script that gets the paths of two results, and exits with 0 if they agree and 1 if not",
    "script",
  ],
  compareIgnore: [
    "containers: files in /out that spot checks leave out, separated by commas, such as '*.log,times.txt'",
    "patterns",
  ],
  excludeFiles: ["leave these out of --files and input folders, such as '.env,*.log' (repeatable)", "patterns"],
  allowSecret: [
    "upload these files although they seem to hold secrets; `inputs` stands for the tasks' values (repeatable)",
    "patterns",
  ],
};

const COMPARISON: readonly FieldName[] = ["tolerance", "compare", "compareIgnore"];
const UPLOAD: readonly FieldName[] = ["excludeFiles", "allowSecret"];

/** Adds the flags of commands that post a program. */
export function addJobOptions(command: Command): Command {
  const names = FIELD_NAMES.filter((name) => name !== "seed" && ![...COMPARISON, ...UPLOAD].includes(name));
  return addFlags(command, names).option(
    "--allow-failures",
    "go on even if all tasks of the local trial (with --yes), or a container job's first tasks, fail; skips the check for use of today's date",
  );
}

/** Adds the flag of commands that make new tasks. */
export const addSeedOption = (command: Command): Command => addFlags(command, ["seed"]);

/** For commands that check results without posting a program. */
export const addConfidenceOption = (command: Command): Command => addFlags(command, ["confidence"]);

/** Adds the flags of commands that check results. */
export const addCompareOptions = (command: Command): Command => addFlags(command, COMPARISON);

/** Adds the flags of commands that pack files. */
export const addUploadOptions = (command: Command): Command => addFlags(command, UPLOAD);

function addFlags(command: Command, names: readonly FieldName[]): Command {
  for (const name of names) {
    const [description, placeholder] = HELP[name];
    const type: ValueType<unknown> = FIELDS[name];
    const option = new Option(flagOf(name) + (placeholder === undefined ? "" : ` <${placeholder}>`), description);
    if (type.choices !== undefined) option.choices(type.choices);
    else if (type.kind === "list" || name === "compareIgnore" || name === "mount")
      option.argParser(listParserOf(type as ValueType<string>));
    else if (placeholder !== undefined) option.argParser(parserOf(type));
    option.conflicts([...(CONFLICTS[name] ?? [])]);
    if (name === "image" || name === "env") option.conflicts(["lang", "requirements"]);
    command.addOption(option);
  }
  return command;
}

const listParserOf =
  (type: ValueType<string>) =>
  (text: string, before: string | undefined): string =>
    parserOf(type)(before === undefined ? text : `${before},${text}`);

export function parserOf<T>({ parse, expected }: ValueType<T>): (text: string) => T {
  return (text) => {
    const value = parse(text);
    if (value === undefined) throw new InvalidArgumentError(`It must be ${expected}.`);
    return value;
  };
}
