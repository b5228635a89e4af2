import { batchRange, formatCon, type Job } from "@conun/sdk";
import type { VerifiedResult } from "@conun/sdk/internal";
import { connect } from "../../connect.ts";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { pairs } from "../../output/output.ts";
import { attachJob } from "../job/job-id.ts";
import { challengeNow, tellCapital } from "./challenge.ts";
import { requireFraudProofs } from "./provable.ts";

export interface OpenOptions {
  readonly batch: number;
  readonly slot: number;
  readonly position: number;
  readonly force?: boolean;
}

/**
 * `conun dispute open JOB`: challenges one position of a revealed result and plays to the end. What this machine finds
 * right is not challenged, unless it is forced. Fails with CHALLENGE_LOST if the result stands afterwards.
 */
export async function openDisputeCommand(context: Context, id: string, options: OpenOptions): Promise<void> {
  const { signal, out, dryRun } = context;
  await using conun = await connect(context, { signer: dryRun ? "optional" : "required" });
  const job = await attachJob(context, conun, id);
  const { slot, position } = options;
  const [batch, wrong] = [BigInt(options.batch), [BigInt(position)]];
  const place = `slot ${slot} of batch ${batch}`;
  await requireFraudProofs(job, "This is a quorum job: its results cannot be challenged.", signal);
  const turns = async () => (await job.state({ signal })).batches.get(batch)?.assignments ?? [];
  const found = (await turns()).filter((one) => one.slot === slot).at(-1);
  if (found?.status !== "revealed") {
    throw cliError("USAGE", `There is no result in ${place} that can be challenged.`, {
      hint: "`conun audit-job JOB` lists the results and their challenge deadlines.",
    });
  }
  const truth = options.force === true ? undefined : await requireWrong(context, job, options);
  const ref = { jobId: job.id, batch, slot, turn: found.turn };
  if (dryRun) {
    const { bonds, gas } = await tellCapital(context, conun, job, 1);
    out.result({ ok: true, dryRun, ...ref, position, bonds, gas }, "nothing was sent");
    return;
  }
  const [game] = await challengeNow(context, conun, job, [{ ...ref, wrong, truth }], options.force !== true);
  const now = (await turns()).find((one) => one.slot === slot && one.turn === found.turn);
  const refuted = now?.status === "refuted";
  const by = game?.end?.ending ?? null;
  out.result(
    { ok: refuted, ...ref, position, refuted, gameId: game?.id ?? null, ending: by },
    pairs([
      ["dispute", game?.id ?? "none was opened"],
      ["ended by", by ?? "-"],
      ["result", refuted ? "refuted" : "stands"],
    ]),
  );
  if (refuted) return;
  const bond = game === undefined ? "" : `; the bond of ${formatCon(game.clock.challengerBond)} is lost`;
  throw cliError("CHALLENGE_LOST", `The result in ${place} of job ${job.id} was not refuted${bond}.`, {
    ...(game === undefined ? {} : { hint: `\`conun dispute explain ${game.id}\` shows what decided the dispute.` }),
  });
}

/** Computes the batch again: a challenge of what is right loses its bond. Gives the true leaves. */
async function requireWrong(
  { signal, out }: Context,
  job: Job,
  { batch, slot, position }: OpenOptions,
): Promise<VerifiedResult["truth"]> {
  const { count } = batchRange(job.spec, BigInt(batch));
  out.note(`recomputing batch ${batch}, ${count === 1 ? "its one task" : `all ${count} tasks`}`);
  const { results } = await job.verify({ batches: [BigInt(batch)], segment: true, signal });
  const result = results.find((one): one is VerifiedResult => one.slot === slot);
  // Where its leaves are withheld nobody knows yet which of its positions are wrong.
  if (result === undefined || result.withheld !== undefined || result.wrong.includes(BigInt(position))) {
    return result?.truth ?? result?.withheld?.truth;
  }
  const others = result.wrong.length === 0 ? "" : `; wrong positions: ${result.wrong.join(", ")}`;
  throw cliError("USAGE", `Position ${position} is right: this machine computes the same result${others}.`, {
    hint: "A challenge would lose the bond. --force challenges anyway, without recomputing first.",
  });
}
