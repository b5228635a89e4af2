import type { ContractName, Conun, JobId, Written } from "@conun/sdk";
import type { Due } from "../../core/holdings.ts";
import { restingFor } from "../../data/refutations.ts";
import { Con } from "../../parts/amount.tsx";
import { meWords as t } from "../../text/me.ts";
import { signer } from "../../wallet/account.ts";
import { approve, typicalGas } from "../../wallet/approve.tsx";

/** What of it there is at this moment: somebody may have been faster, or more may have come. */
async function amountNow(due: Due, { client, address: owner = "0x" }: Conun): Promise<bigint> {
  const sdk = await import("@conun/sdk");
  switch (due.kind) {
    case "earned":
      return sdk.getCredit(client, { owner });
    case "prepaid":
      return sdk.getPrepaid(client, { requester: owner });
    case "leaving":
      return sdk.fromUnits((await sdk.getUnbonding(client, { owner, unbondingId: due.id })).units);
    case "refutation":
      return (await restingFor(client, owner, due.id))?.amount ?? 0n;
    case "reward": {
      const { work, base } = await sdk.getClaimable(client, { owner, month: due.month });
      return work + base;
    }
    case "job": {
      const jobId = due.job.id as JobId;
      const { free, seed } = await sdk.getJob(client, { jobId });
      if (seed !== 0) return free;
      const { spec } = await sdk.getJobSpec(client, { jobId, fromBlock: due.job.block });
      return sdk.getRefundable(client, { spec, payer: owner });
    }
  }
}

async function bring(due: Due, amount: bigint, conun: Conun): Promise<unknown> {
  const { client } = conun;
  const sdk = await import("@conun/sdk");
  // The owner's workers bring home the same.
  const once = (send: () => Promise<Written<ContractName>>) =>
    sdk.unlessDone(client, undefined, { send, isDone: async () => (await amountNow(due, conun)) < amount });
  switch (due.kind) {
    case "earned":
      return once(() => sdk.withdraw(client));
    case "prepaid":
      return sdk.withdrawPrepaid(client, { amount });
    case "leaving":
      return once(() => sdk.withdrawUnbonded(client, { unbondingId: due.id }));
    case "refutation":
      return once(() => sdk.burnQuarantined(client, { quarantineId: due.id }));
    case "reward":
      return once(() => sdk.claimReward(client, { month: due.month }));
    case "job":
      return (await conun.attach(due.job.id as JobId, { fromBlock: due.job.block })).cancel();
  }
}

/** Brings home what waits for somebody. */
export async function collect(due: Due): Promise<void> {
  const amount = await amountNow(due, await signer());
  const lines = [[t.youGet, <Con wei={amount} />]] as const;
  const approval = { title: t.homeTitle, lines, act: t.home };
  await approve(due.kind === "job" ? { ...approval, note: t.jobHomeNote } : approval, (conun) =>
    bring(due, amount, conun),
  );
}

/** Brings home all of it, one after the other; what somebody else has brought home meanwhile is left out. */
export async function collectAll(all: readonly Due[]): Promise<void> {
  const conun = await signer();
  const found = await Promise.all(all.map(async (due) => ({ due, amount: await amountNow(due, conun) })));
  const waiting = found.filter(({ amount }) => amount > 0n);
  const lines = [
    [t.youGet, <Con wei={waiting.reduce((sum, { amount }) => sum + amount, 0n)} />],
    [t.payments, String(waiting.length)],
  ] as const;
  const note = waiting.some(({ due }) => due.kind === "job") ? t.jobsHomeNote : t.paymentsNote;
  const gas = typicalGas(waiting.length);
  await approve({ title: t.allHome, lines, note, act: t.home, gas }, async (now) => {
    for (const { due } of waiting) {
      const amount = await amountNow(due, now);
      if (amount > 0n) await bring(due, amount, now);
    }
  });
}
