import { fromUnits } from "../../protocol/units.ts";
import type { LoggedEvent } from "../chain/log.ts";
import type { Question } from "../chronicle.ts";

/** Somebody who has computers that work for others, and answers for their results with a deposit. */
export interface Worker {
  /** The owner's address. */
  readonly id: string;
  /** Wei of CON, as all amounts. */
  readonly deposit: bigint;
  readonly earned: bigint;
  /** Results that were accepted and paid. */
  readonly accepted: number;
  /** Results that were proved wrong, or never shown. */
  readonly refuted: number;
  /** What it lost for them. */
  readonly lost: bigint;
  /** Unix seconds of the hour in which it last began some work; undefined if it never did. */
  readonly last: number | undefined;
}

/** Those that a subgraph is asked for at most. */
export const MOST_WORKERS = 10_000;
const AT_ONCE = 1000;
const HOUR = 3600;
const FIELDS = "id stake earned slashed paid refuted lastHour";

type Row = Readonly<
  Record<"id" | "stake" | "earned" | "slashed", string> & Record<"paid" | "refuted" | "lastHour", number>
>;

const workerOf = (row: Row): Worker => ({
  id: row.id,
  deposit: BigInt(row.stake),
  earned: BigInt(row.earned),
  accepted: row.paid,
  refuted: row.refuted,
  lost: BigInt(row.slashed),
  last: row.lastHour === 0 ? undefined : row.lastHour * HOUR,
});

const NEW: Omit<Worker, "id"> = { deposit: 0n, earned: 0n, accepted: 0, refuted: 0, lost: 0n, last: undefined };

/** What an event changes about its owner. */
function changed({ deposit, earned, accepted, refuted, lost }: Worker, event: LoggedEvent): Partial<Worker> {
  switch (event.name) {
    case "Staked":
      return { deposit: deposit + fromUnits(event.units) };
    case "UnbondingStarted":
    case "Penalised":
      return { deposit: deposit - fromUnits(event.units) };
    case "Slashed":
      return { deposit: deposit - fromUnits(event.units), lost: lost + fromUnits(event.units) };
    case "QuarantineRestored":
      return { deposit: deposit + fromUnits(event.units), lost: lost - fromUnits(event.units) };
    case "BatchClaimed":
      return { last: event.time - (event.time % HOUR) };
    case "AssignmentPaid":
      return { earned: earned + event.earned, accepted: accepted + 1 };
    case "AssignmentRefuted":
      return { refuted: refuted + 1 };
    default:
      return {};
  }
}

/** Anybody can name itself an owner: a worker is who has a deposit, or has worked. */
const isWorker = ({ deposit, last }: Worker): boolean => deposit !== 0n || last !== undefined;

/** Everybody who computes or did, by their addresses. @param only One address, in small letters. */
export const workers = (only?: string): Question<readonly Worker[]> => ({
  async subgraph(subgraph, signal) {
    const query = `($where: Owner_filter!) { owners(where: $where, first: ${AT_ONCE}, orderBy: id) { ${FIELDS} } }`;
    const rows: Row[] = [];
    while (rows.length < MOST_WORKERS) {
      const where = only === undefined ? { id_gt: rows.at(-1)?.id ?? "0x" } : { id: only };
      const { owners } = await subgraph.ask<{ readonly owners: readonly Row[] }>(query, { where }, signal);
      rows.push(...owners);
      if (owners.length < AT_ONCE) break;
    }
    return rows.map(workerOf).filter(isWorker);
  },
  async chain(chain, signal) {
    const all = new Map<string, Worker>();
    for (const event of (await chain.log(signal)).events) {
      if (!("owner" in event)) continue;
      const id = event.owner.toLowerCase();
      if (only !== undefined && id !== only) continue;
      const worker = all.get(id) ?? { id, ...NEW };
      all.set(id, { ...worker, ...changed(worker, event) });
    }
    return [...all.values()].filter(isWorker).sort((a, b) => (a.id < b.id ? -1 : 1));
  },
});
