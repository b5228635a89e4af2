import { toNumber } from "@conun/cli-kit/internal";
import { fromUnits } from "@conun/sdk";
import { Registry } from "prom-client";
import type { Config } from "../config/schema.ts";
import type { WorkerStatus } from "../services/status/worker-status.ts";
import { Counts } from "./counts.ts";
import { DISPUTES } from "./dispute-readings.ts";
import { FLEET } from "./fleet-readings.ts";
import { type Reading, show } from "./gauges.ts";
import { PUBLIC } from "./public-readings.ts";
import { CHAIN, MONEY, WORKER } from "./worker-readings.ts";

const con = (units: string): number => toNumber(fromUnits(BigInt(units)));

/** Stake and coins, with what the configuration asks of them. */
const means = (minimum: bigint): readonly Reading<WorkerStatus["account"]>[] => [
  {
    ...{ name: "conun_stake", type: "gauge", labels: ["state"] },
    help: "CON allocated to the operator, and the part reserved for batches",
    read: ({ allottedUnits, reservedUnits }) => [
      [{ state: "allocated" }, con(allottedUnits)],
      [{ state: "reserved" }, con(reservedUnits)],
    ],
  },
  {
    ...{ name: "conun_gas_balance", type: "gauge", help: "The operator's native token balance" },
    read: ({ gas }) => [[{}, toNumber(BigInt(gas))]],
  },
  {
    ...{
      name: "conun_gas_min_balance",
      type: "gauge",
      help: "Native token balance below which nothing new is claimed",
    },
    read: () => [[{}, toNumber(minimum)]],
  },
];

/** Everything that Prometheus is told, as text in its format. */
export class Metrics {
  readonly contentType = Registry.PROMETHEUS_CONTENT_TYPE;
  readonly counts: Counts;
  readonly #registry = new Registry();
  #status: WorkerStatus | undefined;

  constructor({ gas }: Pick<Config, "gas">) {
    this.counts = new Counts(this.#registry);
    show(this.#registry, () => this.#status, WORKER);
    // What was not asked for yet is not 0.
    const known = () => (this.#status?.state === "starting" ? undefined : this.#status);
    show(this.#registry, known, [...MONEY, ...CHAIN, ...DISPUTES]);
    show(this.#registry, () => known()?.account, means(gas.min_balance));
    show(this.#registry, () => this.#status?.fleet, FLEET);
    show(this.#registry, () => known()?.public, PUBLIC);
  }

  /** @param status Undefined before there is one: then it holds only what was counted. */
  text(status: WorkerStatus | undefined): Promise<string> {
    this.#status = status;
    return this.#registry.metrics();
  }
}
