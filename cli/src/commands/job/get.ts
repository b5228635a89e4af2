import { jobId } from "@conun/sdk";
import { connect } from "../../connect.ts";
import type { Context } from "../../globals.ts";
import { collect } from "./collect.ts";
import { folderOf } from "./map.ts";
import type { WaitingOptions } from "./options.ts";

export interface GetOptions extends WaitingOptions {
  readonly out?: string;
  /** False: nothing is signed; the job is left as it is. */
  readonly settle: boolean;
}

/** `conun job get JOB`: fetches, checks and writes the results of a job, waiting for those that are not there yet. */
export async function getCommand(context: Context, id: string, options: GetOptions): Promise<void> {
  const signs = options.settle && options.revealed !== true;
  await using conun = await connect(context, { signer: signs ? "required" : "optional" });
  const posted = await conun.attach(jobId(id), { signal: context.signal });
  const job = await conun.withReposts(posted, { repost: false });
  await collect(context, conun, job, options.out ?? folderOf(job.id), options);
}
