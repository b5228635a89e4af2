import {
  batchRange,
  type Client,
  decodeJobSpec,
  earlierClients,
  getAssignment,
  getBatch,
  getDelivery,
  getJob,
  getTerms,
  type JobId,
  type JobSpec,
  jobIdOf,
} from "@conun/sdk";
import type { GasTariff } from "@conun/sdk/internal";
import { backoffDelay, DAY_MS, isBatchOver } from "@conun/sdk/internal";
import { gasInCon, haulGas, isAuditSlot, isHeld, keeperOf, termsFor } from "@conun/sdk/protocol";
import { scopeOf } from "../../../chain/resolvers.ts";
import { each } from "../../../chain/sample.ts";
import { Component } from "../../../component.ts";
import { remembered } from "../../../remembered.ts";
import type { Shared } from "../../../services/service.ts";
import { KEEP_SECONDS } from "../../../store/retention.ts";
import { stepPriceAt } from "../../../strategy/price.ts";
import type { NodeAccounts } from "../accounts.ts";
import { dividePay } from "./batch-pay.ts";
import type { NodeBatch } from "./store.ts";

const ALLOTMENTS = "own-allotments";
/** Between two reads of a batch that has no outcome yet. */
const WAIT_MS = { least: 2_000, most: 3_600_000 } as const;
/** Batches that are read at one block: endpoints soon drop its state. */
const AT_ONE_BLOCK = 64;

interface Parts extends Pick<Shared, "account" | "client" | "market" | "notes" | "signal"> {
  readonly accounts: NodeAccounts;
  /** The newest block that will not be undone. */
  readonly finalBlock: () => Promise<number>;
}

interface JobFacts {
  /** For the job's own market, which an upgrade may have replaced. */
  readonly client: Client;
  readonly spec: JobSpec;
  readonly postedAt: number;
  readonly providerFee: number;
}

/**
 * Credits nodes for the batches that the market has paid. It goes by the contract's state: events are repeated after a
 * reorganisation, and missed while the worker is off. They only say when to read.
 */
export class Crediting extends Component<Parts> {
  readonly #reads = new WeakMap<
    NodeBatch,
    { readonly at: number; readonly retries: number; readonly seen: number | undefined }
  >();
  /** Records from before this start. They are read once, whatever the events say so far. */
  readonly #restored = new WeakSet(this.parts.accounts.store.batches.values());
  readonly #allotments = new Set(this.parts.notes.get<string[]>(ALLOTMENTS)?.value);

  /** The registry no longer names an operator's allotment once the owner has revoked it. */
  noteAllotments(): void {
    const { account, notes } = this.parts;
    const { size } = this.#allotments;
    for (const [scope, { self }] of account.state.allocations) this.#allotments.add(`${scope} ${self.allotmentId}`);
    if (this.#allotments.size > size) notes.set(ALLOTMENTS, [...this.#allotments]);
  }

  /** @param tariff Undefined where gas has no known worth, and jobs do not reimburse it. */
  async run(tariff: GasTariff | undefined): Promise<void> {
    const { accounts, finalBlock, market, signal } = this.parts;
    const due = [...accounts.store.batches.values()].filter((record) => this.#isDue(record));
    const jobs = new Map<string, Promise<JobFacts>>();
    const failures: unknown[] = [];
    while (due.length > 0) {
      const block = await finalBlock();
      await each(due.splice(0, AT_ONE_BLOCK), signal, async (record) => {
        const seen = market.job(record.job)?.batches.get(record.batch)?.block;
        try {
          const job = await remembered(jobs, record.job, () => this.#readJob(record));
          await this.#read(record, job, block, tariff);
        } catch (error) {
          failures.push(error);
          return;
        }
        const last = this.#reads.get(record);
        const retries = last && last.seen === seen ? last.retries + 1 : 0;
        this.#reads.set(record, { at: accounts.now(), retries, seen });
      });
    }
    if (failures.length > 0) throw failures[0];
  }

  #isDue(record: NodeBatch): boolean {
    const { accounts, market } = this.parts;
    const last = this.#reads.get(record);
    if (last === undefined && this.#restored.has(record)) return true;
    const job = market.job(record.job);
    const batch = job?.batches.get(record.batch);
    const isFollowed = job !== undefined && (batch !== undefined || job.sample === undefined);
    if (isFollowed && !isBatchOver(batch?.status))
      return accounts.now() >= (last?.at ?? record.recordedAt) + WAIT_MS.most;
    if (last === undefined || last.seen !== batch?.block) return true;
    return accounts.now() >= last.at + backoffDelay(last.retries, WAIT_MS.least, WAIT_MS.most);
  }

  async #readJob(record: NodeBatch): Promise<JobFacts> {
    const { client: current, signal } = this.parts;
    const spec = decodeJobSpec(record.spec);
    const isOfJob = ({ chainId, deployment }: Client) =>
      jobIdOf({ chainId, market: deployment.market, spec }) === record.job;
    const client = (await earlierClients(current)).find(isOfJob) ?? current;
    const [{ postedAt }, terms] = await Promise.all([
      getJob(client, { jobId: record.job as JobId, signal }),
      getTerms(client, { number: spec.terms, signal }),
    ]);
    return { client, spec, postedAt, providerFee: termsFor(spec, terms).providerFee };
  }

  async #read(record: NodeBatch, job: JobFacts, block: number, tariff: GasTariff | undefined): Promise<void> {
    const { accounts, market, signal } = this.parts;
    const { client, spec, postedAt, providerFee } = job;
    if (block < client.deployment.block) return;
    const place = { jobId: record.job as JobId, batch: record.batch, block, signal };
    const { firstClaimedAt, slots, status } = await getBatch(client, place);
    const scope = scopeOf(spec, client.deployment.market).toLowerCase();
    const readSlot = async (slot: number) => ({ ...(await getAssignment(client, { ...place, slot })), slot });
    const all = await Promise.all(Array.from({ length: slots }, (_, slot) => readSlot(slot)));
    const own = all.filter(({ allotmentId }) => this.#allotments.has(`${scope} ${allotmentId}`));
    const paid = own.find((attempt) => attempt.status === "paid");
    const delivery = paid && keeperOf(spec) && (await getDelivery(client, { ...place, slot: paid.slot }));
    signal.throwIfAborted();
    const age = accounts.now() - record.recordedAt;
    if (paid === undefined) {
      const isAbandoned = age > DAY_MS && market.job(record.job) === undefined && !own.some(isHeld);
      if (isBatchOver(status) || isAbandoned) accounts.discard(record.job, record.batch);
    } else if (delivery?.withheld) {
      if (age > KEEP_SECONDS * 1000) accounts.discard(record.job, record.batch);
    } else {
      const stepPrice = isAuditSlot(spec, paid.slot) ? spec.maxStepPrice : stepPriceAt(spec, postedAt, firstClaimedAt);
      const gas = tariff ? gasInCon(haulGas(spec, { batches: 1, claimsFirst: true }, tariff.wordGas), tariff) : 0n;
      const result = {
        spec,
        tasks: batchRange(spec, record.batch).count,
        steps: paid.steps,
        stepPrice,
        providerFee,
        gas,
      };
      accounts.credit(record.job, record.batch, dividePay(result, record.shares));
    }
  }
}
