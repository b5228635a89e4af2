import { hash } from "node:crypto";
import type { DatabaseSync } from "node:sqlite";
import type { Address, Hex } from "@conun/sdk";
import { max } from "@conun/sdk/internal";
import type { Outcome } from "../../runtime/execute.ts";
import { relaxed } from "../../store/database.ts";
import { Notes } from "../../store/notes.ts";
import { type Fields, Table } from "../../store/table.ts";
import { batchKey } from "../../strategy/view.ts";

/** An answer that the coordinator has not recomputed. If another node agreed with it, its task has two. */
export interface UncheckedAnswer {
  readonly node: Address;
  readonly task: number;
  /** See {@link outcomeDigest}. */
  readonly digest: string;
}

/** A result with unchecked answers, until it is final or they are all verified. */
export interface ExposedBatch {
  readonly job: Hex;
  readonly batch: bigint;
  /** The first attempt on chain that can have this result. */
  readonly turn: number;
  /** Wei that it can cost. */
  readonly stake: bigint;
  /** When its tasks were handed out, in Unix milliseconds. */
  readonly since: number;
  readonly answers: readonly UncheckedAnswer[];
  /** Whether it was computed as an audit, by drawn nodes. */
  readonly isAudit?: boolean | undefined;
  /** Whether it was challenged or contradicted. */
  readonly isDisputed: boolean;
  /** A task whose answer has turned out wrong. */
  readonly wrongTask: number | undefined;
}

const FIELDS: Fields<ExposedBatch> = {
  plain: ["job", "turn", "since", "wrongTask"],
  lists: ["answers"],
  bigints: ["batch", "stake"],
  flags: ["isAudit", "isDisputed"],
};
const BALANCE = "public-loss";

export const outcomeDigest = ({ kind, code, steps, output }: Outcome): string =>
  hash("sha256", `${kind} ${code} ${steps} ${hash("sha256", output)}`, "base64url");

/** What public nodes can still cost the coordinator, and what they have cost. The sum stays within `maxLoss`. */
export class Exposure {
  readonly maxLoss: bigint;
  readonly #database: DatabaseSync;
  readonly #notes: Notes;
  readonly #table: Table<ExposedBatch>;
  readonly #batches = new Map<string, ExposedBatch>();
  /** Batches that are still being computed. */
  readonly #reserved = new Map<object, Pick<ExposedBatch, "since" | "stake">>();
  /** Jobs with a refuted result. Their other results stay open for hours, and must leave room for other jobs. */
  readonly #onHold = new Set<Hex>();
  #atRisk = 0n;
  /** Wei lost, less wei kept of forfeits. */
  #balance: bigint;

  constructor(database: DatabaseSync, maxLoss: bigint) {
    this.maxLoss = maxLoss;
    this.#database = database;
    this.#notes = new Notes(database);
    this.#table = new Table(database, "exposed_batch", FIELDS);
    this.#balance = BigInt(this.#notes.get<string>(BALANCE)?.value ?? 0);
    for (const row of this.#table.select("")) this.#keep(row);
  }

  /** Wei behind unchecked answers. */
  get atRisk(): bigint {
    return this.#atRisk;
  }

  /** Wei that wrong answers have cost beyond what nodes forfeited. */
  get loss(): bigint {
    return max(0n, this.#balance);
  }

  get batches(): readonly ExposedBatch[] {
    return [...this.#batches.values()];
  }

  find(job: Hex, batch: bigint): ExposedBatch | undefined {
    return this.#batches.get(batchKey(job, batch));
  }

  /** Since when a node may have an unchecked answer that is not final, in Unix milliseconds. */
  oldestUnchecked(node: Address): number | undefined {
    const own = this.batches.filter(({ answers }) => answers.some((answer) => answer.node === node));
    const times = [...own, ...this.#reserved.values()].map(({ since }) => since);
    return times.length === 0 ? undefined : times.reduce((a, b) => Math.min(a, b));
  }

  /** Whether one more batch may have unchecked answers. */
  hasRoom(stake: bigint, job?: Hex): boolean {
    const limit = job !== undefined && this.#onHold.has(job) ? this.maxLoss / 2n : this.maxLoss;
    return this.loss + this.#atRisk + stake <= limit;
  }

  isReserved(holder: object): boolean {
    return this.#reserved.has(holder);
  }

  /** Counts a running batch until {@link release}. */
  reserve(holder: object, stake: bigint): void {
    if (this.#reserved.has(holder)) return;
    this.#reserved.set(holder, { stake, since: Date.now() });
    this.#atRisk += stake;
  }

  release(holder: object): void {
    this.#atRisk -= this.#reserved.get(holder)?.stake ?? 0n;
    this.#reserved.delete(holder);
  }

  /** The commitment that follows makes this write durable. */
  put(exposed: ExposedBatch): void {
    relaxed(this.#database, () => this.#table.replace(exposed));
    this.#keep(exposed);
  }

  /** A result can cost nothing more. */
  close(job: Hex, batch: bigint): void {
    const exposed = this.find(job, batch);
    if (exposed === undefined) return;
    const statement = this.#database.prepare("DELETE FROM exposed_batch WHERE job = ? AND batch = ?");
    relaxed(this.#database, () => statement.run(job, String(batch)));
    this.#batches.delete(batchKey(job, batch));
    this.#atRisk -= exposed.stake;
  }

  /** A result has cost its stake. A crash between the two writes counts the loss twice, which errs towards more checks. */
  lose({ job, batch, stake }: ExposedBatch): void {
    this.#onHold.add(job);
    this.#book(stake);
    this.close(job, batch);
  }

  /** The coordinator has kept some of what nodes forfeited. */
  recover(amount: bigint): void {
    if (amount > 0n) this.#book(-amount);
  }

  #book(amount: bigint): void {
    this.#notes.set(BALANCE, String(this.#balance + amount));
    this.#balance += amount;
  }

  #keep(exposed: ExposedBatch): void {
    this.#atRisk += exposed.stake - (this.find(exposed.job, exposed.batch)?.stake ?? 0n);
    this.#batches.set(batchKey(exposed.job, exposed.batch), exposed);
  }
}
