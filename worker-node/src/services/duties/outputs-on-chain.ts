import { setImmediate as breathe } from "node:timers/promises";
import { type Answer, formatCon, getDelivery, type JobId, showOutputs } from "@conun/sdk";
import { encodeCall } from "@conun/sdk/internal/pools";
import { decodeOutputsBundle } from "@conun/sdk/storage";
import { Component } from "../../component.ts";
import type { Commitment } from "../../store/journal.ts";
import { valueIn } from "../../strategy/funds.ts";
import { Showing } from "../../strategy/showing.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import type { Publisher } from "./publisher.ts";

/** Puts outputs on the chain for which their keeper gives no receipt, where the gas is less than the pay. */
export class OutputsOnChain extends Component<
  Pick<Shared, "account" | "client" | "config" | "outbox" | "signal"> & { readonly publisher: Publisher }
> {
  /**
   * Sends the next chunks of a result whose pay is withheld.
   *
   * @returns Why that is not done; undefined if it was.
   */
  async showNext(job: JobView, entry: Commitment): Promise<string | undefined> {
    const { id, spec } = job;
    const { account, client, config, outbox, publisher, signal } = this.parts;
    const { batch, slot } = entry;
    // A guess could have a requester burn all coins of the operator for a few CON.
    const worth = config.watch.coins_per_con;
    if (worth === undefined) return "Set watch.coins_per_con to publish the outputs on chain when that is profitable.";
    const [{ delivered, withheld, ...from }, { gasPrice, maxFeePerGas }] = await Promise.all([
      getDelivery(client, { jobId: id as JobId, batch, slot, signal }),
      client.provider.getFeeData(),
    ]);
    if (delivered) return "The market says that they are delivered.";
    const price = gasPrice ?? maxFeePerGas ?? 0n;
    const objection = (gas: bigint): string | undefined => {
      const cost = `Publishing the outputs on chain would cost ${formatCon(gas * price)} native tokens`;
      if (gas * price >= valueIn(worth)(withheld)) return `${cost}, more than the pay is worth.`;
      const spare = account.state.gas - config.gas.min_balance;
      return gas * price > spare ? `${cost}: send the operator some.` : undefined;
    };
    const showing = new Showing(decodeOutputsBundle(await publisher.outputs(job, entry)), from);
    const early = objection(showing.leastGas);
    if (early !== undefined) return early;
    const chunks: Answer[] = [];
    for (const chunk of showing.next()) {
      chunks.push(chunk);
      await breathe(undefined, { signal });
    }
    const data = encodeCall("market", "showOutputs", [spec, batch, slot, from.position, from.index, chunks]);
    const gas = await client.provider.estimateGas({ to: client.deployment.market, from: account.operator, data });
    const late = objection(showing.gasOfAll(gas));
    if (late !== undefined) return late;
    const facts = { job: id, batch: `${batch}`, chunks: chunks.length };
    await outbox.send(showOutputs, { spec, batch, slot, ...from, chunks }, "published outputs on chain", facts, "warn");
    return undefined;
  }
}
