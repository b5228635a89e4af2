/** Which workers could take a job, and what was last heard of them. */
import { getOwnerOf } from "../client/actions/registry/operators.ts";
import { type Client, LOCAL_CHAIN_ID } from "../client/client.ts";
import { eventsNamed } from "../client/events/logs.ts";
import type { WorkerProfile } from "../pools/profile.ts";
import { getPoolMembers } from "../pools/read.ts";
import { getPoolWorkers } from "../pools/workers.ts";
import { type Address, address } from "../protocol/primitives.ts";
import { fetchHeartbeats } from "../storage/http/heartbeats.ts";
import { type Liveness, livenessOf, newestReport } from "../storage/service/heartbeat.ts";
import { decodeReport, type WorkerReport } from "../storage/service/worker-report.ts";
import type { Names } from "./names.ts";

/** Members and profiles change rarely, and take two requests for each member. */
const KEEP_MS = 15_000;

export interface KnownWorker {
  readonly owner: Address;
  readonly operator: Address;
  readonly profile?: WorkerProfile | undefined;
}

export interface HeardWorker extends KnownWorker {
  readonly name: string;
  /** By the administrator's decision. */
  readonly isDraining: boolean;
  readonly liveness: Liveness;
  /** Its last one, also if it has been silent since. */
  readonly report: WorkerReport | undefined;
}

/** Each operator once; a later entry replaces an earlier one. */
export const distinctWorkers = (workers: readonly KnownWorker[]): KnownWorker[] => [
  ...new Map(workers.map((worker) => [worker.operator, worker])).values(),
];

/** Whether all workers of a network are known, and not only those of its pools. */
export const knowsAllWorkers = (client: Client, { directory }: Names): boolean =>
  directory?.closed === true || client.chainId === LOCAL_CHAIN_ID;

export class Roster {
  readonly #client: Client;
  readonly #pools = new Map<number, { readonly until: number; readonly workers: readonly KnownWorker[] }>();

  constructor(client: Client) {
    this.#client = client;
  }

  /** @param pool Zero: the whole network, as far as it is known. */
  async workersOf(pool: number, names: Names, signal: AbortSignal | undefined): Promise<readonly KnownWorker[]> {
    const listed = names.directory?.machines.map((one) => ({
      owner: address(one.owner),
      operator: address(one.operator),
    }));
    if (pool === 0 && listed !== undefined) return listed;
    const kept = this.#pools.get(pool);
    if (kept !== undefined && performance.now() < kept.until) return kept.workers;
    const workers = await (pool === 0 ? this.#readLocal(signal) : this.#readPool(pool, listed ?? [], signal));
    this.#pools.set(pool, { until: performance.now() + KEEP_MS, workers });
    return workers;
  }

  async #readPool(pool: number, listed: readonly KnownWorker[], signal?: AbortSignal): Promise<KnownWorker[]> {
    const members = listed.length === 0 ? [] : await getPoolMembers(this.#client, { pool, signal });
    const published = await getPoolWorkers(this.#client, { pool, signal });
    return distinctWorkers([...listed.filter(({ owner }) => members.includes(owner)), ...published]);
  }

  /** A development chain is short enough to be searched for its operators. */
  async #readLocal(signal: AbortSignal | undefined): Promise<KnownWorker[]> {
    const client = this.#client;
    if (client.chainId !== LOCAL_CHAIN_ID) return [];
    const span = { fromBlock: client.deployment.block, signal };
    const workers: KnownWorker[] = [];
    for await (const { operator } of eventsNamed(client, "registry", ["OperatorAuthorised"], [], span)) {
      const owner = await getOwnerOf(client, { operator, signal });
      if (owner !== undefined) workers.push({ owner, operator });
    }
    return distinctWorkers(workers);
  }
}

/** Adds names, heartbeats and reports, and sorts by name. @param storage The services to ask. */
export async function hearWorkers<Worker extends KnownWorker>(
  workers: readonly Worker[],
  names: Names,
  storage: readonly string[],
  signal: AbortSignal | undefined,
): Promise<(Worker & HeardWorker)[]> {
  const operators = workers.map(({ operator }) => operator);
  const heartbeats = await fetchHeartbeats(storage, operators, { withReports: true, signal });
  const heard = workers.map((worker) => {
    const records = heartbeats.get(worker.operator) ?? [];
    const encoded = newestReport(records);
    return {
      ...worker,
      name: names.label(worker.operator),
      isDraining: names.isDraining(worker.operator),
      liveness: livenessOf(records),
      report: encoded === undefined ? undefined : decodeReport(encoded),
    };
  });
  return heard.sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
}
