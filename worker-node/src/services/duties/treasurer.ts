import { describeError, formatCon, getCredit, unlessDone, withdraw } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { Component } from "../../component.ts";
import { isTimeToWithdraw } from "../../strategy/putting-off.ts";
import type { Service, Shared } from "../service.ts";

const WITHDRAW_MS = 30_000;

/** Withdraws the owner's credited earnings when they are worth a transaction. The owner gets them, whoever sends it. */
export class Treasurer
  extends Component<Pick<Shared, "account" | "client" | "config" | "costs" | "log" | "signal">>
  implements Service
{
  #withdrawAt = steadyNow();

  round(): void {
    const { log, signal } = this.parts;
    if (steadyNow() <= this.#withdrawAt + WITHDRAW_MS) return;
    this.#withdrawAt = steadyNow();
    void this.#withdraw().catch((error) => {
      if (!signal.aborted) log.warn({ error: describeError(error) }, "earnings were not withdrawn");
    });
  }

  async #withdraw(): Promise<void> {
    const { account, client, config, costs, log, signal } = this.parts;
    const { owner, credit } = account.state;
    if (owner === undefined || credit === 0n || credit < config.pay.withdraw_above) return;
    if (!(await costs.allow((tariff) => isTimeToWithdraw(credit, tariff)))) return;
    // The owner, or another of its workers, may do the same.
    await unlessDone(client, signal, {
      send: async () => {
        const sent = await withdraw(client, { owner, signal });
        log.info({ owner, amount: formatCon(credit), tx: sent.receipt.hash }, "withdrew earnings to the owner");
        return sent;
      },
      isDone: async () => (await getCredit(client, { owner, signal })) < credit,
    });
  }
}
