import { assignmentId, commitment } from "@conun/vm";
import { toBytes } from "@conun/vm/internal";
import { concat, id, keccak256, toBeHex } from "ethers";
import { type BatchEvent, reduceBatch, untouched } from "../../../sdk/src/protocol/batch.ts";
import type { AssignmentRef } from "../../../sdk/src/protocol/dispute.ts";
import type { JobSpec } from "../../../sdk/src/protocol/market.ts";
import { type Address, type Hex, type JobId, NOBODY } from "../../../sdk/src/protocol/primitives.ts";
import { batchCount } from "../../../sdk/src/protocol/spec.ts";
import type { AssignmentState, BatchState } from "../../../sdk/src/protocol/state.ts";
import { hasHolds } from "../../../sdk/src/protocol/windows.ts";
import { CHAIN_ID } from "../chain/evm.ts";
import { wordOf } from "./accounts.ts";
import type { Scene } from "./scene.ts";
import { LIE, NOISE, PROGRAMS, type Result, rightResult, type Story, TRUTH } from "./work.ts";

/**
 * How a worker comes by what it commits to: it computes and stores the outputs (`right`) or keeps them (`kept`), takes
 * a right root that is public (`copied`), runs something else (`wrong`), makes a root up (`noise`), or takes what an
 * accomplice has computed for the same batch (`shared`).
 */
export const WAYS = ["right", "kept", "copied", "wrong", "noise", "shared"] as const;
export type Way = (typeof WAYS)[number];

/** What only the maker of a commitment knows. */
export interface Sealed extends Result {
  readonly way: Way;
  /** What it can defend the result with. */
  readonly story: Story | undefined;
  readonly salt: Hex;
}

export interface Job {
  readonly jobId: JobId;
  readonly spec: JobSpec;
  readonly batches: BatchState[];
  readonly payers: Set<Address>;
  closed: boolean;
}

/** A commitment to a batch's root, against one of its results. */
interface Pledge extends AssignmentRef {
  readonly account: Address;
  readonly way: Way;
  readonly salt: Hex;
  /** Undefined: it was not sent. */
  sender?: Address;
}

/** The market as its events tell it, and what its workers have committed to. */
export class Board {
  readonly jobs = new Map<Hex, Job>();
  readonly pledges = new Map<Hex, Pledge>();
  /** Whether the judge is disabled. */
  void = false;
  readonly #scene: Scene;
  readonly #coalition: ReadonlySet<Address>;
  readonly #sealed = new Map<Hex | undefined, Sealed>();
  readonly #followers: ((job: Job, batch: bigint) => void)[] = [];

  constructor(scene: Scene, coalition: ReadonlySet<Address>) {
    this.#scene = scene;
    this.#coalition = coalition;
    scene.on<Job>("JobPosted", ({ jobId, spec }) => {
      const batches = Array.from({ length: Number(batchCount(spec)) }, (_, i) => untouched(spec, BigInt(i)));
      const payers = new Set(spec.budget > 0n ? [spec.requester] : []);
      this.jobs.set(jobId, { jobId, spec, batches, payers, closed: false });
      this.#tell(this.job(jobId));
    });
    scene.on<{ jobId: Hex; payer: Address }>("JobFunded", ({ jobId, payer }) => {
      this.job(jobId).payers.add(payer);
      this.#tell(this.job(jobId));
    });
    scene.witnesses.push(({ from, name, args }, { error }) => {
      if (!name.startsWith("market.pledge") || error !== undefined) return;
      for (const pledged of (args.commitments ?? [args.commitment]) as Hex[]) {
        const pledge = this.pledges.get(pledged);
        if (pledge !== undefined) pledge.sender = from;
      }
    });
    scene.on<Job>("JobClosed", ({ jobId }) => Object.assign(this.job(jobId), { closed: true }));
    scene.on("ResolverVoided", (_, { fields }) => {
      this.void ||= fields.resolver === scene.contracts.address("disputeGame");
      for (const job of this.jobs.values()) this.#tell(job);
    });
    scene.on("*", (_, { name, fields, address, call }) => {
      const job = this.jobs.get(fields.jobId as Hex);
      const state = job?.batches[Number(fields.batch)];
      if (job === undefined || state === undefined || address !== scene.contracts.address("market")) return;
      // The call stands for the hash of its transaction.
      const event = { name, ...fields, log: { transactionHash: call } } as unknown as BatchEvent;
      // Events that the SDK does not follow leave the batch as it is.
      job.batches[Number(state.batch)] = reduceBatch(job.spec, state, event) ?? state;
      // The end of a contest may lift a hold, which shortens the windows of other batches.
      if (name === "ContestEnded" && hasHolds(job.spec)) this.#tell(job);
      else for (const follower of this.#followers) follower(job, state.batch);
    });
  }

  /** Is told of each batch that has changed, or whose job has. */
  follow(follower: (job: Job, batch: bigint) => void): void {
    this.#followers.push(follower);
  }

  job = (jobId: Hex): Job => this.jobs.get(jobId) as Job;
  batch = ({ jobId, batch }: Pick<AssignmentRef, "jobId" | "batch">): BatchState =>
    this.job(jobId).batches[Number(batch)] as BatchState;

  /** Without a turn: the last at the slot. */
  assignment(ref: Omit<AssignmentRef, "turn"> & { readonly turn?: number }): AssignmentState {
    const found = ({ slot, turn }: AssignmentState): boolean => slot === ref.slot && turn === (ref.turn ?? turn);
    return this.batch(ref).assignments.findLast(found) as AssignmentState;
  }

  /** Undefined for a commitment that nobody can open. */
  sealed = ({ commitment }: AssignmentState): Sealed | undefined => this.#sealed.get(commitment);

  isRight({ spec }: Job, batch: bigint, shown: Pick<AssignmentState, "resultRoot" | "totalSteps">): boolean {
    const right = rightResult(spec, batch);
    return shown.resultRoot === right.resultRoot && shown.totalSteps === right.totalSteps;
  }

  /** Whether the outputs of a batch's right result were stored, by whichever worker has shown it. */
  isStored = (ref: Pick<AssignmentRef, "jobId" | "batch">): boolean =>
    this.batch(ref).assignments.some((one) => one.resultRoot !== undefined && this.sealed(one)?.way === "right");

  /** Whether a game can show that a result is wrong. */
  isRefutable(ref: AssignmentRef): boolean {
    const job = this.job(ref.jobId);
    return job.spec.resolver !== NOBODY && !this.isRight(job, ref.batch, this.assignment(ref));
  }

  /** An operator's commitment to a result. */
  seal(operator: Address, ref: AssignmentRef, way: Way): Hex {
    const result = this.#comeBy(ref, way);
    const { resolver } = this.job(ref.jobId).spec;
    const scope = resolver === NOBODY ? this.#scene.contracts.address("market") : resolver;
    const authorised = this.#scene.events.get("OperatorAuthorised");
    const allotment = authorised?.findLast(({ fields }) => fields.operator === operator && fields.market === scope);
    const sealed = commitment({
      assignmentId: this.#idOf(ref),
      allotmentId: toBeHex((allotment?.fields.allotmentId as number | undefined) ?? 0, 32) as Hex,
      resultRoot: toBytes(result.resultRoot),
      totalSteps: result.totalSteps,
      salt: toBytes(result.salt),
    }) as Hex;
    this.#sealed.set(sealed, result);
    return sealed;
  }

  /** The commitment of a pledge. */
  pledge(account: Address, ref: AssignmentRef, wanted: Way): Hex {
    const { resultRoot, way, salt } = this.#comeBy(ref, wanted);
    const words = [id("conun/v1/pledge"), this.#idOf(ref), wordOf(account), resultRoot, salt];
    const pledged = keccak256(concat(words)) as Hex;
    if (this.pledges.get(pledged)?.sender === undefined) this.pledges.set(pledged, { ...ref, account, way, salt });
    return pledged;
  }

  #idOf = (ref: AssignmentRef) =>
    assignmentId({ ...ref, chainId: CHAIN_ID, market: this.#scene.contracts.address("market") });

  /** Who has nothing to copy makes a root up; of the endless program all know the result. */
  #comeBy(ref: AssignmentRef, wanted: Way): Sealed {
    const job = this.job(ref.jobId);
    const assignments = job.batches[Number(ref.batch)]?.assignments ?? [];
    const isPublic = assignments.some((one) => this.isRight(job, ref.batch, one));
    const isShared = assignments.some((one) => this.#coalition.has(one.owner) && this.sealed(one)?.way === "right");
    const isMissing = (wanted === "copied" && !isPublic) || (wanted === "shared" && !isShared);
    const isEndless = job.spec.programId === PROGRAMS.endless;
    const way = isEndless ? "right" : isMissing ? "noise" : wanted;
    const story = isEndless || way === "noise" || way === "copied" ? undefined : way === "wrong" ? LIE : TRUTH;
    const result = way === "noise" ? NOISE : way === "wrong" ? LIE.result(ref.batch) : rightResult(job.spec, ref.batch);
    return { ...result, way, story, salt: toBeHex(WAYS.indexOf(way) + 1, 32) as Hex };
  }

  #tell(job: Job): void {
    for (const { batch } of job.batches) for (const follower of this.#followers) follower(job, batch);
  }
}
