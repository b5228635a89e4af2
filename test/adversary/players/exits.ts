import type { Address } from "../../../sdk/src/protocol/primitives.ts";
import type { Fields } from "../chain/codec.ts";
import { addressOf, DEPLOYER, WORKERS } from "../world/accounts.ts";
import type { Cast } from "../world/cast.ts";
import { DAY, MONTH } from "../world/prices.ts";
import type { Call } from "../world/scene.ts";

/** Events that say when a call can be made, with that call; their fields are its arguments. */
const DUE = {
  UnbondingStarted: "registry.withdrawUnbonded",
  Slashed: "registry.burnQuarantined",
  RewardAssigned: "registry.burnQuarantined",
  PaymentAnnounced: "treasury.pay",
  SponsorshipAnnounced: "research.pay",
};

/** Everybody takes what has become due. */
export function playExits({ scene, stage, setting }: Cast): void {
  for (const [event, name] of Object.entries(DUE)) {
    scene.on<Fields>(event, (about, { fields }) => {
      const args = { ...about, payment_: fields.payment };
      const matter = `${name} ${fields.quarantineId ?? fields.payment ?? fields.jobId ?? `${fields.owner}/${fields.unbondingId}`}`;
      scene.planOnce(matter, scene.now + DAY, { from: DEPLOYER, name, args });
    });
  }
  for (const buyer of stage.purchases.keys()) {
    const refund = { name: "sale.refund", args: { asset: scene.contracts.address("dollar"), to: buyer } };
    const call = stage.listed ? { name: "sale.claim", args: { buyer } } : refund;
    scene.planOnce(`sale ${buyer}`, scene.now + DAY, { ...call, from: buyer });
  }
  if (stage.lastMonth === undefined) return;
  for (const owner of [WORKERS[0], ...setting.coalition.map(addressOf)]) {
    for (const month of [stage.lastMonth.month, stage.lastMonth.month + 1]) {
      scene.plan(`reward ${owner} ${month}`, (month + 1) * MONTH + 2 * DAY, async () => {
        const { work, base } = await scene.read<{ work: bigint; base: bigint }>("rewards.claimable", owner, month);
        return work + base === 0n ? undefined : { from: DEPLOYER, name: "rewards.claim", args: { owner, month } };
      });
    }
  }
}

/** All jobs are closed, and their payers take back what is left. */
export async function closeJobs({ scene, board }: Cast): Promise<void> {
  const calls = [...board.jobs.values()].flatMap(({ spec, payers, closed }): Call[] => {
    const refund = (payer: Address) => ({ from: DEPLOYER, name: "market.refund", args: { spec, payer } });
    const others = [...payers].filter((payer) => closed || payer !== spec.requester);
    return [...(closed ? [] : [{ from: spec.requester, name: "market.close", args: { spec } }]), ...others.map(refund)];
  });
  if (calls.length > 0) await scene.mine(calls);
}
