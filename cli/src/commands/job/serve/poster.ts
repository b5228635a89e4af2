/** Posts the jobs of a session, each of one task. */
import { randomBytes } from "node:crypto";
import type { Job } from "@conun/sdk";
import { readNames } from "@conun/sdk/internal/status";
import type { Conun } from "@conun/sdk/node";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { checkedOptions } from "../containers/settings.ts";
import { namesOf } from "../record/program-name.ts";
import { updateRecord } from "../record/record.ts";
import { forgetCheckpoint } from "../submit/checkpoint.ts";
import { chooseSeed } from "../submit/job-seed.ts";
import { type JobOrder, postJob } from "../submit/post.ts";
import { poolOf } from "./machines.ts";
import type { MapArguments } from "./protocol.ts";
import type { Stager } from "./stager.ts";

export class Poster {
  readonly #conun: Conun;
  readonly #stream = { id: randomBytes(10).toString("hex") };
  readonly #stager: Stager;

  constructor(conun: Conun, stager: Stager) {
    this.#conun = conun;
    this.#stager = stager;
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
    return this.#stager.stage(context, program, options, async (staged, bar) => {
      const order = { ...staged, options, out: options.out, review, onSending };
      await using seed = await chooseSeed(context, conun, order);
      const job = await postJob(context, conun, { ...order, seed }, bar).finally(() =>
        forgetCheckpoint(staged.inputs, staged.program.name),
      );
      if (job === undefined) throw cliError("USAGE", "Nothing was posted (--dry-run).");
      return job;
    });
  }
}
