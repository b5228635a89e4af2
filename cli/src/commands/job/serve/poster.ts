/** Posts the jobs of a session, each of one task. */
import { randomBytes } from "node:crypto";
import type { Job, LoadedProgram } from "@conun/sdk";
import { readNames } from "@conun/sdk/internal/status";
import type { Conun } from "@conun/sdk/node";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { toJson } from "../../../output/output.ts";
import { jobProgram, withAskedResources } from "../containers/program.ts";
import { checkedOptions } from "../containers/settings.ts";
import { stageInputs } from "../inputs/stage.ts";
import { withInputs } from "../inputs/with-inputs.ts";
import { namesOf } from "../record/program-name.ts";
import { updateRecord } from "../record/record.ts";
import { forgetCheckpoint } from "../submit/checkpoint.ts";
import { chooseSeed } from "../submit/job-seed.ts";
import { type JobOrder, postJob } from "../submit/post.ts";
import { poolOf } from "./machines.ts";
import type { MapArguments } from "./protocol.ts";
import { UploadTurns } from "./upload-turns.ts";

const KEPT_PROGRAMS = 64;

export class Poster {
  readonly #conun: Conun;
  readonly #stream = { id: randomBytes(10).toString("hex") };
  readonly #programs = new Map<string, Promise<LoadedProgram>>();
  readonly #uploads = new UploadTurns();

  constructor(conun: Conun) {
    this.#conun = conun;
  }

  async post(context: Context, { program, options: given }: MapArguments, review: JobOrder["review"]): Promise<Job> {
    const conun = this.#conun;
    const { client } = conun;
    const { signal } = context;
    const pool = await poolOf(client, given.pool, signal);
    const checked = await checkedOptions(context, program, given, { pool: pool !== undefined });
    const isTrusted = pool !== undefined && (await readNames(client, signal)).isTrusted(pool.id);
    const options = { ...checked, wait: false, ...(isTrusted && { inStream: this.#stream }) };
    const onSending = (jobId: string): Promise<void> => updateRecord(jobId, namesOf(program, options));
    return withInputs(context, program, options, async (inputs, bar) => {
      if (inputs.count !== 1) throw cliError("USAGE", "A request must have exactly one task.");
      const loaded = await this.#load(context, program, options);
      const staged = await stageInputs(context, conun, program, loaded, inputs, options);
      this.#uploads.applyTo(staged.program);
      const order = { ...staged, options, out: options.out, review, onSending };
      await using seed = await chooseSeed(context, conun, order);
      const job = await postJob(context, conun, { ...order, seed }, bar).finally(() =>
        forgetCheckpoint(staged.inputs, loaded.name),
      );
      if (job === undefined) throw cliError("USAGE", "Nothing was posted (--dry-run).");
      return job;
    });
  }

  /** Builds each program once. The disk limit depends on a job's inputs, so it is set afterwards. */
  async #load(context: Context, place: string, options: MapArguments["options"]): Promise<LoadedProgram> {
    const { jsonl: _jsonl, out: _out, name: _name, check: _check, seconds: _seconds, disk, ...shared } = options;
    const key = toJson([place, shared]);
    let loading = this.#programs.get(key);
    if (loading === undefined) {
      if (this.#programs.size >= KEPT_PROGRAMS) this.#programs.clear();
      loading = jobProgram(context, place, shared).then((load) => load(this.#conun));
      this.#programs.set(key, loading);
      loading.catch(() => this.#programs.delete(key));
    }
    const loaded = await loading;
    return this.#conun.load({ ...loaded, bytes: withAskedResources(loaded.bytes, { disk }) }, context.signal);
  }
}
