import { count } from "@conun/cli-kit/internal";
import type { JobSpec } from "@conun/sdk";
import type { Resources } from "@conun/sdk/internal";
import { canBeJoined, isProvable, keeperOf } from "@conun/sdk/protocol";
import type { ProgramTraits } from "@conun/sdk/runtimes";
import { Component } from "../../component.ts";
import { backupTurn, pickBatches } from "../../strategy/pick.ts";
import { judgeJob, judgeMembership, judgeSample } from "../../strategy/policy.ts";
import { netOf } from "../../strategy/reckoning.ts";
import { type Refusal, type RefusalReason, refuse } from "../../strategy/refusal.ts";
import { fitsStepLimit } from "../../strategy/timing.ts";
import type { BatchView, JobView, Self } from "../../strategy/view.ts";
import { owedBy, type Undelivered } from "../duties/deliveries.ts";
import type { Shared } from "../service.ts";
import type { Candidate } from "./fair-shares.ts";
import type { PreparedJob, Preparer } from "./preparer.ts";
import type { Profit } from "./profit.ts";
import type { ProtocolWatch } from "./protocol-watch.ts";

interface JobChoiceParts
  extends Pick<
    Shared,
    | "account"
    | "clock"
    | "computer"
    | "config"
    | "costs"
    | "directory"
    | "drafts"
    | "draws"
    | "market"
    | "policy"
    | "refusals"
  > {
  readonly containers: { lateRefusalOf(spec: JobSpec, needs: Resources, traits: ProgramTraits): Refusal | undefined };
  readonly preparer: Preparer;
  readonly profit: Profit;
  readonly protocols: Pick<ProtocolWatch, "refusalOf">;
  /** Why no result that can be challenged is to be taken on now; undefined if nothing is in the way. */
  readonly shortage: () => string | undefined;
  /** Results whose keepers owe a receipt. */
  readonly undelivered: () => readonly Undelivered[];
}

/** Knows which jobs are worth working on, and says of the others why they are not. */
export class JobChoice extends Component<JobChoiceParts> {
  /** Jobs that are worth it. */
  async candidates(jobs: Iterable<JobView> = this.parts.market.jobs): Promise<readonly Candidate[]> {
    const { account, clock, config, costs, policy, preparer, profit, protocols, refusals } = this.parts;
    const now = clock.now();
    const candidates: Candidate[] = [];
    for (const job of jobs) {
      const { spec } = job;
      const { providerFee } = await account.terms(spec);
      const { gas, owner } = account.state;
      const offer = { now, stepPrice: spec.maxStepPrice, providerFee };
      const first = judgeMembership(job, owner) ?? judgeJob(job, policy, offer);
      const broke = gas < config.gas.min_balance ? refuse("gas-low", `${gas} wei left`) : undefined;
      const unable = first ?? this.#drained() ?? broke ?? this.#owing(job) ?? this.#unstaked(job);
      const prepared = unable ?? protocols.refusalOf(job) ?? this.#prepared(job);
      if ("reason" in prepared) {
        refusals.refused(job.id, prepared);
        continue;
      }
      const stepPrice = await profit.stepPrice(prepared);
      const sample = { ...prepared.sample, seconds: prepared.taskSeconds };
      const judge = (stepPrice: bigint) =>
        judgeSample(spec, preparer.policyOf(prepared), { sample, stepPrice, providerFee }) ??
        profit.judge(prepared, stepPrice);
      await costs.look();
      const refusal = judge(stepPrice);
      if (prepared.timing === "unknown" && (refusal !== undefined || !this.#isSafeUntimed(prepared, stepPrice))) {
        preparer.retime(prepared);
        refusals.refused(job.id, refuse("preparing", "one task is run first, to see how long it takes"));
        continue;
      }
      if (refusal !== undefined) {
        const isForTime =
          refusal.reason === "task-too-long" || (refusal.reason === "too-cheap" && policy.minPerHour > 0n);
        if (isForTime || isForElectricity(refusal)) preparer.retime(prepared);
        const isRising = judge(spec.maxStepPrice) === undefined;
        refusals.refused(job.id, isRising ? { ...refusal, reason: "price-rising" } : refusal);
        continue;
      }
      candidates.push({ prepared, rate: profit.rate(prepared, stepPrice) });
    }
    return candidates;
  }

  /** Whether a batch of unknown duration is done in time and pays, alone, also if its tasks use all their steps. */
  #isSafeUntimed(prepared: PreparedJob, stepPrice: bigint): boolean {
    const { computer, policy, profit } = this.parts;
    const { job, providerFee, stepsPerSecond } = prepared;
    const { steps } = job.spec.limits;
    const sample = { ...prepared.sample, steps };
    const longest = { ...prepared, sample, taskSeconds: Number(steps) / stepsPerSecond };
    return (
      fitsStepLimit(job.spec, { stepsPerSecond, cores: computer.cores, maxTaskSeconds: policy.maxTaskSeconds }) &&
      judgeSample(job.spec, policy, { sample, stepPrice, providerFee }) === undefined &&
      profit.judge(longest, stepPrice) === undefined &&
      profit.least(prepared, stepPrice) === 1
    );
  }

  #drained(): Refusal | undefined {
    const { machine } = this.parts.directory;
    return machine?.isDraining ? refuse("draining", machine.name) : undefined;
  }

  /** Nothing more is done for a keeper while it owes a receipt. */
  #owing({ spec }: JobView): Refusal | undefined {
    const owed = owedBy(keeperOf(spec), this.parts.undelivered());
    return owed && refuse("keeper-owes", `${owed.keeper}, for batch ${owed.batch} of ${owed.job}`);
  }

  /** Why no stake is there for a job; undefined if some is. */
  #unstaked({ spec, batches }: JobView): Refusal | undefined {
    const { account, shortage } = this.parts;
    // What was begun under a closed resolver is filled and audited as ever: else the last lies would pass.
    const isOver = account.isClosed(spec) && (account.isDisabled(spec) || ![...batches.values()].some(canBeJoined));
    if (isOver) return refuse("resolver-void", spec.resolver);
    const provable = isProvable(spec);
    if (account.for(spec) === undefined) {
      return provable
        ? refuse("no-resolver-stake", spec.resolver)
        : refuse("no-stake", "none for quorum, container and private jobs");
    }
    const short = provable ? shortage() : undefined;
    return short === undefined ? undefined : refuse("defence-short", short);
  }

  /** A job that has nothing for us is not fetched. */
  #prepared(job: JobView): PreparedJob | Refusal {
    const { account, draws, drafts, preparer } = this.parts;
    const self = account.for(job.spec)?.self as Self;
    const left = { busy: drafts.batches(job.id), aside: drafts.aside(job) };
    const options = { ...draws.prospects(job, self), ...left, want: 1, cursor: preparer.known(job)?.cursor ?? 0n };
    const { picks, skipped } = pickBatches(job, self, options);
    const [most] = Object.entries(skipped).sort(([, a], [, b]) => b - a);
    const mayBackUp = (batch: BatchView): boolean =>
      batch.status === "open" && !job.mine.has(batch.batch) && backupTurn(job, batch, options.now) !== undefined;
    if (picks.length === 0 && most !== undefined && job.batches.size > 0 && !job.batches.values().some(mayBackUp)) {
      return refuse(most[0] as RefusalReason, count(most[1], "batch", "batches"));
    }
    const known = preparer.known(job);
    return (known && this.#lateRefusalOf(known)) ?? preparer.get(job);
  }

  /** What may have changed since a job was prepared, such as its user's invitation. */
  #lateRefusalOf({ job, needs, material }: Pick<PreparedJob, "job" | "needs" | "material">): Refusal | undefined {
    const { containers } = this.parts;
    return this.#drained() ?? (needs && containers.lateRefusalOf(job.spec, needs, material.executable.traits));
  }
}

/** Whether it would pay if its tasks were faster than they seemed. */
const isForElectricity = ({ reckoning }: Refusal): boolean =>
  reckoning !== undefined && netOf(reckoning) + reckoning.electricity >= 0n;
