import type { Upgrade } from "@conun/contracts/internal";
import { deployUpgrade, isUpToDate, UpgradeFailedError, upgradeFault } from "@conun/contracts/internal/deploy";
import { type Motion, readAgenda, upgradeIn, upgradeMotion } from "@conun/network-node/internal";
import { chainError } from "@conun/sdk";
import type { Signer } from "ethers";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { confirmSpending } from "../../job/plan/confirm.ts";
import type { MemberOption } from "../member-option.ts";
import { cast } from "./cast.ts";
import { connectVoter, type Voter } from "./voter.ts";

/** The oldest open motion for an upgrade to this release, so that all validators vote for the same one. */
async function proposed({ client, deployment, signal }: Voter): Promise<Motion | undefined> {
  for (const { motion } of (await readAgenda(client, deployment.members, signal)).open) {
    const upgrade = upgradeIn(deployment, motion);
    if (upgrade && (await upgradeFault(client.provider, deployment, upgrade)) === undefined) return motion;
  }
  return undefined;
}

async function deploy({ client, deployment, out, signal }: Voter): Promise<Upgrade> {
  out.note("deploying the new contracts; they have no effect until the vote passes");
  try {
    return await deployUpgrade(client.signer as Signer, deployment, { pollingMs: client.pollingMs, signal });
  } catch (error) {
    signal.throwIfAborted();
    if (!(error instanceof UpgradeFailedError)) throw chainError(error, "Deploying the new market");
    throw cliError("USAGE", `The upgrade is not possible: ${error.message}.`, { hint: "The network has not changed." });
  }
}

/** `conun network upgrade`. */
export async function upgradeCommand(context: Context, options: MemberOption): Promise<void> {
  await using voter = await connectVoter(context, options);
  const { client, deployment, dryRun, out } = voter;
  const { market } = deployment;
  if (await isUpToDate(client.provider, deployment)) {
    return out.result({ ok: true, upToDate: true, market }, `The market ${market} already has this release's code.`);
  }
  const open = await proposed(voter);
  if (open !== undefined) return await cast(voter, open, { asks: true });
  const plan = "this release's market, and vote to switch the network to it";
  if (dryRun) return out.result({ ok: true, dryRun }, `it would deploy ${plan}\nnothing was sent (--dry-run)`);
  await confirmSpending(voter, `Deploy ${plan}?`);
  const upgrade = await deploy(voter);
  // Another validator may have proposed the same in the meantime.
  await cast(voter, (await proposed(voter)) ?? upgradeMotion(deployment, upgrade));
}
