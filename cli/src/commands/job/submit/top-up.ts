import { describeError, type Job, sameAddress } from "@conun/sdk";
import type { Context } from "../../../globals.ts";
import { wordsFor } from "../../../lab/words.ts";
import { readRecord } from "../record/record.ts";

export const topUpFailure = (error: unknown): string =>
  `the job keeps its starter budget, which may be too small: ${describeError(error).message}`;

/** Adds the rest of the agreed budget to our own job, if the command that posted it ended before it could. */
export async function topUpStarter(context: Context, job: Job): Promise<void> {
  const { out, signal } = context;
  const { budget } = await readRecord(job.id);
  if (budget === undefined || !sameAddress(job.client.address, job.spec.requester)) return;
  try {
    const { funded, closed } = await job.state({ signal });
    const missing = BigInt(budget) - funded;
    if (closed || missing <= 0n || (await job.longRun({ signal })) !== undefined) return;
    await job.fund(missing, { signal });
    out.note(`added the remaining ${wordsFor(context).amount(missing)} of the agreed budget`, "status");
  } catch (error) {
    signal.throwIfAborted();
    out.note(`warning: ${topUpFailure(error)}`);
  }
}
