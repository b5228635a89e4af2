import { withClient } from "@conun/cli-kit/internal";
import {
  type Address,
  type Client,
  CON,
  con,
  revoke,
  toUnits,
  transfer,
  unbond,
  withdraw,
  withdrawUnbonded,
} from "@conun/sdk";
import { developmentSigner } from "@conun/sdk/node";
import { type CommandContext, reading } from "../../commands/context.ts";
import { operatorAddress, unlockOperator } from "../../commands/operator.ts";
import { asOwner } from "../../commands/owner.ts";
import { stakeSetup } from "../../commands/stake.ts";
import { OWN_GAS } from "../../commands/stake-gas.ts";
import { localState } from "../../commands/status.ts";
import { workerError } from "../../errors.ts";
import { gasToGive } from "../needs.ts";
import { noteProgress, readProgress } from "../progress.ts";
import type { Asked } from "../requests.ts";
import { readHoldings, readStanding } from "../standing.ts";

/** What the local network gives, beside the stake. */
const GIFT = { con: 100n * CON, coins: CON } as const;

const sendCoins = (client: Client, to: Address, value: bigint, signal: AbortSignal) =>
  client.tx?.send({ to, data: "0x", value, kind: "gas" }, { signal });

/** Has the local chain's first account, whose key everybody knows, give owner and operator what they need. */
export async function faucet(context: CommandContext): Promise<void> {
  const { loaded, signal } = context;
  const { network, isLocal, operator, holdings } = await readStanding(context);
  if (!isLocal || holdings === undefined) throw workerError("USAGE", "Only a local network has test tokens.");
  const amount = GIFT.con + con(readProgress(loaded.stateDir).plan?.con ?? "0");
  await withClient({ ...network, signer: developmentSigner(0), signal }, async (client) => {
    for (const to of [operator, holdings.owner]) await sendCoins(client, to, GIFT.coins, signal);
    await transfer(client, { to: holdings.owner, amount, signal });
  });
}

/** `stake setup` with what was planned, and the operator's gas. Both go by the chain, so they go on where they broke off. */
export async function stake(context: CommandContext, { password }: Asked<"stake">): Promise<void> {
  const { config, stateDir } = context.loaded;
  const { plan, staysOn } = readProgress(stateDir);
  if (plan === undefined) return;
  await requireSettled(context);
  await stakeSetup(context, plan.con, { votes: plan.votes, walletPassword: password, staysOn });
  const standing = await readStanding(context);
  const gas = standing.paysInCon ? 0n : gasToGive(standing, config.gas.min_balance);
  if (gas > 0n) {
    await asOwner(context, { walletPassword: password }, async ({ client, signal }) => {
      await sendCoins(client, standing.operator, gas, signal);
    });
  }
  await noteProgress(stateDir, { plan: undefined, stakedAt: Date.now() });
}

/**
 * Does all that can be done now to bring the owner's money back into the wallet: `stake revoke`, `unbond`, `withdraw`,
 * and what was earned. What has to wait is for the next time.
 */
export async function takeOut(context: CommandContext, { password }: Asked<"takeOut">): Promise<void> {
  const { stateDir } = context.loaded;
  const operator = await operatorAddress(context.loaded);
  await requireSettled(context);
  await asOwner(context, { walletPassword: password }, async ({ client, owner, signal }) => {
    const read = () => readHoldings(client, { owner, operator, progress: readProgress(stateDir) }, signal);
    const { allotments, hasLeft } = await read();
    const latest = await client.provider.getBlock("latest");
    // An older block, which no reorganisation takes away.
    const mark = await client.provider.getBlock(Math.max(client.deployment.block, (latest?.number ?? 0) - 64));
    const before = hasLeft ? readProgress(stateDir).left : undefined;
    const since = before ?? { block: mark?.number ?? 0, hash: mark?.hash ?? "", allotments: [] };
    const left = { ...since, allotments: [...new Set([...since.allotments, ...allotments])] };
    await noteProgress(stateDir, { owner, left, plan: undefined, stakedAt: undefined });
    for (const allotmentId of allotments) await revoke(client, { allotmentId, signal });
    const { free, leaving, credit } = await read();
    if (free > 0n) await unbond(client, { units: toUnits(free), signal });
    const ready = leaving.filter(({ readyAt }) => readyAt <= (latest?.timestamp ?? 0));
    for (const { id } of ready) await withdrawUnbonded(client, { owner, unbondingId: id, signal });
    if (credit > 0n) await withdraw(client, { owner, signal });
  });
  await returnGas(context);
}

/** Sends the owner what the operator has left for gas, once it has nothing to answer for. */
async function returnGas(context: CommandContext): Promise<void> {
  const { loaded, signal } = context;
  const { network, operatorCoins, holdings } = await readStanding(context);
  if (holdings === undefined || holdings.bound > 0n || operatorCoins <= 2n * OWN_GAS) return;
  if ((await localState(context)).running) return;
  const signer = await unlockOperator(loaded, network.deployment.chainId, signal);
  await withClient({ ...network, signer, signal }, async (client) => {
    await sendCoins(client, holdings.owner, operatorCoins - OWN_GAS, signal);
  });
}

/** A page that was ended may have left a transaction on its way, of which the chain's state says nothing yet. */
async function requireSettled(context: CommandContext): Promise<void> {
  const { owner } = readProgress(context.loaded.stateDir);
  if (owner === undefined) return;
  const [pending, mined] = await reading(
    context,
    async ({ provider }) =>
      [
        await provider.getTransactionCount(owner, "pending"),
        await provider.getTransactionCount(owner, "latest"),
      ] as const,
  );
  if (pending > mined) throw workerError("OWNER_BUSY", `A transaction of ${owner} is pending.`);
}
