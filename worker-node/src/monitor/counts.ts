import { toNumber } from "@conun/cli-kit/internal";
import type { TxStatusEvent } from "@conun/sdk/internal";
import { totalSteps } from "@conun/sdk/internal";
import { Counter, type Registry, Summary } from "prom-client";

/** Counts what happens while the worker runs; each start begins at nothing. */
export class Counts {
  readonly #tasks: Counter<"outcome">;
  readonly #duration: Summary;
  readonly #steps: Counter;
  readonly #earned: Counter;
  readonly #transactions: Counter<"kind" | "status">;
  readonly #replaced: Counter;
  readonly #gas: Counter;
  readonly #reorgs: Counter;

  constructor(registry: Registry) {
    const counter = <T extends string>(name: string, help: string, labelNames: readonly T[] = []) =>
      new Counter<T>({ name, help, labelNames: [...labelNames], registers: [registry] });
    this.#tasks = counter(
      "conun_worker_tasks_total",
      "Tasks computed, including verification of other workers' results.",
      ["outcome"],
    );
    // So that the first one of a kind is seen as a rise.
    for (const outcome of ["halted", "trapped", "failed"]) this.#tasks.inc({ outcome }, 0);
    this.#duration = new Summary({
      name: "conun_worker_task_duration_seconds",
      help: "Core seconds spent on computed tasks, as a sum and a count.",
      ...{ percentiles: [], registers: [registry] },
    });
    this.#steps = counter("conun_worker_steps_total", "Steps of the tasks that were computed.");
    this.#earned = counter("conun_earned_total", "CON that was paid for results while the worker ran.");
    this.#transactions = counter("conun_tx_total", "Transactions sent, by outcome.", ["kind", "status"]);
    this.#replaced = counter("conun_tx_replaced_total", "Times that a transaction was sent again at a higher fee.");
    this.#gas = counter("conun_gas_spent_total", "Native tokens spent on transactions.");
    this.#reorgs = counter("conun_reorgs_total", "Chain reorganisations seen.");
  }

  /** Tasks that have ended with results, and the seconds of a core that all of them took. */
  computed(outcomes: readonly { readonly kind: string; readonly steps: bigint }[], coreSeconds: number): void {
    for (const { kind } of outcomes) {
      this.#tasks.inc({ outcome: kind });
      this.#duration.observe(coreSeconds / outcomes.length);
    }
    this.#steps.inc(Number(totalSteps(outcomes)));
  }

  /** This machine could not do a task. */
  failed(): void {
    this.#tasks.inc({ outcome: "failed" });
  }

  /** @param amount Wei of CON. */
  earned(amount: bigint): void {
    this.#earned.inc(toNumber(amount));
  }

  reorganised(): void {
    this.#reorgs.inc();
  }

  readonly onTransaction = ({ type, record }: TxStatusEvent): void => {
    const { kind, receipt } = record;
    if (type === "replaced") this.#replaced.inc();
    if (type === "sent" || type === "dropped") this.#transactions.inc({ kind, status: type });
    if (type !== "confirmed" && type !== "reverted") return;
    this.#transactions.inc({ kind, status: type });
    this.#gas.inc(toNumber(receipt?.cost ?? 0n));
  };
}
