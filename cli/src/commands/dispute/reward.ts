import {
  type AssignmentRef,
  burnQuarantined,
  claimRefutation,
  formatCon,
  getRestingRewards,
  getRewardClaim,
  isContractError,
} from "@conun/sdk";
import type { RestingReward, RewardClaim } from "@conun/sdk/internal";
import { connect, feeCap } from "../../connect.ts";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { table, timeText } from "../../output/output.ts";
import { attachJob } from "../job/job-id.ts";

const SAID: Readonly<Record<RewardClaim["kind"], string>> = {
  none: "nothing to do",
  waiting: "the batch is not settled yet; try again later",
  pledged: "you knew the right result",
  right: "your result was right",
};

/**
 * `conun dispute reward JOB`: opens the account's pledges against refuted results of a job, has its own results paid that
 * were right after all, and fetches the rewards whose quarantine is over.
 */
export async function rewardCommand(context: Context, id: string): Promise<void> {
  const { signal, out, dryRun } = context;
  await using conun = await connect(context, { signer: "required" });
  const { client, address: account } = conun;
  if (account === undefined) throw cliError("USAGE", "Rewards belong to an account: give a wallet or a signer.");
  const job = await attachJob(context, conun, id);
  const { batches, postedBlock } = await job.state({ signal });
  const write = { signal, ...feeCap(context) };
  const results: (AssignmentRef & { readonly found: RewardClaim["kind"] })[] = [];
  for (const { batch, assignments } of batches.values()) {
    for (const { slot, turn } of assignments.filter(({ status }) => status === "refuted")) {
      const ref = { jobId: job.id, batch, slot, turn };
      const { kind } = await (dryRun
        ? getRewardClaim(client, { ...ref, account, signal })
        : claimRefutation(client, { ...ref, ...write }));
      results.push({ ...ref, found: kind });
    }
  }
  const pay = ({ quarantineId }: RestingReward): Promise<boolean> =>
    burnQuarantined(client, { quarantineId, ...write }).then(
      () => true,
      (error: unknown) => (isContractError(error, "QuarantineNotOver") ? false : Promise.reject(error)),
    );
  const rewards: (RestingReward & { readonly paid: boolean })[] = [];
  for (const one of await getRestingRewards(client, { accounts: [account], fromBlock: postedBlock, signal })) {
    rewards.push({ ...one, paid: !dryRun && (await pay(one)) });
  }
  const refuted = table(results, {
    batch: ({ batch }) => batch,
    slot: ({ slot }) => slot,
    claim: ({ found }) => SAID[found],
  });
  const resting = table(rewards, {
    reward: ({ amount }) => `${formatCon(amount)} CON`,
    state: ({ paid, releaseAt }) =>
      paid ? "paid just now" : releaseAt === 0 ? "pending" : `due ${timeText(releaseAt)}`,
  });
  out.result(
    { ok: true, dryRun, jobId: job.id, results, rewards },
    [
      results.length === 0 ? "No result of this job was refuted." : refuted,
      rewards.length === 0
        ? "This account has no pending rewards."
        : `Your rewards, from this job and later ones:\n${resting}`,
    ].join("\n\n"),
  );
}
