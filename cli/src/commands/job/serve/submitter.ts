/** Makes the requests of a session the tasks of one job of a lab's scheduler: docs/design/scheduler.md. */
import type { LoadedProgram } from "@conun/sdk";
import { type Directory, getDirectory } from "@conun/sdk/internal/pools";
import {
  type AddedTask,
  fitProgram,
  isSchedulable,
  MixedJob,
  schedulerFor,
  schedulerOf,
} from "@conun/sdk/internal/streams";
import type { Conun } from "@conun/sdk/node";
import type { Context } from "../../../globals.ts";
import { toJson } from "../../../output/output.ts";
import { checkedOptions } from "../containers/settings.ts";
import { estimateOptions } from "../options.ts";
import type { CommandOptions } from "../placeholders/command.ts";
import { warnOnce } from "../plan/warnings.ts";
import { Kept } from "./kept.ts";
import type { MapArguments } from "./protocol.ts";
import type { Stager } from "./stager.ts";

interface SubmitterParts {
  readonly context: Context;
  readonly conun: Conun;
  readonly stager: Stager;
  /** Gets what has cancelled the whole job. */
  readonly onFailure: (error: unknown) => void;
}

const MIB = 2 ** 20;

export class Submitter implements AsyncDisposable {
  readonly #parts: SubmitterParts;
  readonly #directories = new Kept<Directory | undefined>();
  readonly #fitted = new Kept<LoadedProgram>();
  #job: MixedJob | undefined;

  constructor(parts: SubmitterParts) {
    this.#parts = parts;
  }

  /** @returns Undefined if the request is for the market. @throws ConunError `POOL_UNFIT` if no machine can run it. */
  async submit(context: Context, { program: place, options: given }: MapArguments): Promise<AddedTask | undefined> {
    const { conun, stager, onFailure } = this.#parts;
    const { signal } = context;
    const directory = await this.#directories.get("", () => getDirectory(conun.client, { signal }));
    if (schedulerOf(directory, given.pool) === undefined || isForMarket(given)) return undefined;
    const options = await checkedOptions(context, place, given, { pool: true });
    const chosen = estimateOptions(options);
    const { traits } = await stager.load(context, place, options);
    const validator = schedulerFor(directory, traits, chosen);
    if (validator === undefined || !isSchedulable(traits, chosen)) return undefined;
    this.#job ??= new MixedJob({
      validator,
      name: "snakemake",
      client: conun.client,
      onWarning: warnOnce(this.#parts.context),
      onFailure,
    });
    const job = this.#job;
    const { allowSecret, check, compareIgnore, tolerance } = options;
    const own = { ...chosen, allowSecret, compareIgnore, tolerance, onWarning: warnOnce(context), signal };
    return stager.stage(context, place, { ...options, fit: this.#fit }, ({ program, inputs }) =>
      job.add({ program, options: own }, inputs.read(), check === undefined ? !directory?.trusted : check > 0),
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#job?.[Symbol.asyncDispose]();
  }

  /** Tasks with inputs of similar size get one program. They then share containers, and the check of the machines. */
  readonly #fit: typeof fitProgram = async (conun, program, inputBytes, options) => {
    const rounded = MIB * Math.ceil(inputBytes / MIB);
    const key = toJson([program.id, rounded, options.disk, options.limits]);
    // Each task adds its own uploads to its program.
    return { ...(await this.#fitted.get(key, () => fitProgram(conun, program, rounded, options))) };
  };
}

/** Placeholders can change a program after its eligibility was judged. */
const isForMarket = (options: MapArguments["options"] & CommandOptions): boolean =>
  (options.timeout ?? options.key) !== undefined || options.compare !== undefined || options.placeholders !== false;
