/** Turns a request into a program and its task, and builds each program of a session once. */
import type { LoadedProgram } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { toJson } from "../../../output/output.ts";
import { jobProgram, withAskedResources } from "../containers/program.ts";
import { type FitOptions, type StagedJob, stageInputs } from "../inputs/stage.ts";
import { withInputs } from "../inputs/with-inputs.ts";
import type { InputsBar } from "../submit/inputs-bar.ts";
import { Kept } from "./kept.ts";
import type { MapArguments } from "./protocol.ts";
import { UploadTurns } from "./upload-turns.ts";

type Options = MapArguments["options"] & FitOptions;

export class Stager {
  readonly #conun: Conun;
  readonly #programs = new Kept<LoadedProgram>();
  readonly #uploads = new UploadTurns();

  constructor(conun: Conun) {
    this.#conun = conun;
  }

  /** The task can be read until `use` has ended. */
  stage<T>(
    context: Context,
    place: string,
    options: Options,
    use: (staged: StagedJob, bar: InputsBar) => Promise<T>,
  ): Promise<T> {
    return withInputs(context, place, options, async (inputs, bar) => {
      if (inputs.count !== 1) throw cliError("USAGE", "A request must have exactly one task.");
      const loaded = await this.load(context, place, options);
      const staged = await stageInputs(context, this.#conun, place, loaded, inputs, options);
      this.#uploads.applyTo(staged.program);
      return use(staged, bar);
    });
  }

  /** The disk limit depends on a job's inputs, so it is set afterwards. */
  async load(context: Context, place: string, options: Options): Promise<LoadedProgram> {
    const { jsonl: _jsonl, out: _out, name: _name, check: _check, seconds: _seconds, disk, ...shared } = options;
    const build = (): Promise<LoadedProgram> => jobProgram(context, place, shared).then((load) => load(this.#conun));
    const loaded = await this.#programs.get(toJson([place, shared]), build);
    return this.#conun.load({ ...loaded, bytes: withAskedResources(loaded.bytes, { disk }) }, context.signal);
  }
}
