import { assignmentId, commitment } from "@conun/vm";
import { toBeHex, toQuantity } from "ethers";
import type { JobSpec } from "../../../sdk/src/protocol/market.ts";
import { type Hex, NOBODY } from "../../../sdk/src/protocol/primitives.ts";
import { jobIdOf, specArgument } from "../../../sdk/src/protocol/spec.ts";
import { type JobChanges, plan } from "./plan.ts";
import type { Role, Stage } from "./stage.ts";
import { type Result, Work } from "./work.ts";

const SALT: Hex = `0x${"5a".repeat(32)}`;

/** Blocks after which a hash is gone, where the chain keeps a history of them. */
const KEPT_BLOCKS = 8_192;

/** Numbers of `AuditStatus`. */
const WAITING = 1n;
const DRAWN = 3n;

/** A batch was drawn for an audit where the course of events is without one, or the other way round. */
export class Audited extends Error {
  override readonly name = "Audited";
}

/** One of the attempts at a batch's slots; the first one at the first slot of the first batch, if nothing is said. */
export interface Seat {
  readonly batch?: number;
  readonly slot?: number;
  readonly turn?: number;
}

/** A job of the size that is assumed, planned by the requester's software, with one worker a batch. */
export class Reference {
  readonly stage: Stage;
  readonly spec: JobSpec;
  readonly work: Work;
  readonly id: Hex;

  private constructor(stage: Stage, spec: JobSpec, work: Work) {
    this.stage = stage;
    this.spec = spec;
    this.work = work;
    this.id = jobIdOf({ ...stage.deployment, spec });
  }

  static async prepare(stage: Stage, changes: JobChanges = {}): Promise<Reference> {
    const sketch = await plan(stage, changes, { programId: `0x${"01".repeat(32)}`, tasksRoot: `0x${"02".repeat(32)}` });
    const work = await Work.prepare(sketch, stage.assumptions.taskSteps);
    return new Reference(stage, await plan(stage, changes, work), work);
  }

  /** The same work, planned otherwise; as many tasks. */
  async planned(changes: JobChanges): Promise<Reference> {
    return new Reference(this.stage, await plan(this.stage, changes, this.work), this.work);
  }

  /** The same job but for some fields. */
  with(fields: Partial<JobSpec>): Reference {
    return new Reference(this.stage, { ...this.spec, ...fields }, this.work);
  }

  /** Wei for a result before fees. */
  priceOf({ totalSteps }: Pick<Result, "totalSteps">): bigint {
    return this.spec.taskFee * BigInt(this.spec.batchSize) + (totalSteps * this.spec.maxStepPrice) / 10n ** 9n;
  }

  /** The specification as the contracts take it. */
  get argument(): Record<string, unknown> {
    return specArgument(this.spec);
  }

  /** Posts the job and lets its lottery pass. What posting and closing cost is not counted: every requester does both. */
  async post(): Promise<void> {
    await this.stage.priced(0n, () => this.stage.send("requester", this.stage.market, "post", [this.argument, ""]));
    await this.passLottery();
  }

  /** The job ends: its requester takes back what nobody earned, and so does a sponsor. */
  async close(): Promise<void> {
    const { market } = this.stage;
    const sponsor = this.stage.address("stranger");
    await this.stage.priced(0n, async () => {
      await this.stage.send("requester", market, "close", [this.argument]);
      if ((await market.call<bigint>("refundable", this.argument, sponsor)) === 0n) return;
      await this.stage.send("treasury", market, "refund", [this.argument, sponsor]);
    });
  }

  /** Somebody adds to the job as much as a batch reserves. */
  async fund(role: Role): Promise<void> {
    const { market } = this.stage;
    await this.stage.send(role, market, "fund", [this.argument, await market.call("worstCase", this.argument, 0)]);
  }

  /** Lets a lottery pass that has begun: then everybody may claim. */
  async passLottery(): Promise<void> {
    const { chainParameters, seedTick = 1 } = this.stage.parameters;
    const { lotteryBlocks } = chainParameters;
    if (lotteryBlocks > 0)
      await this.stage.request("hardhat_mine", toQuantity(lotteryBlocks + 2), toQuantity(seedTick));
  }

  /** The slot of an audit has a lottery of its own. @param isBegun Whether somebody has to begin it: a slot stayed empty. */
  async passAuditLottery(isBegun: boolean): Promise<void> {
    const { stage, id } = this;
    if (isBegun && stage.parameters.chainParameters.lotteryBlocks > 0)
      await stage.send("treasury", stage.market, "beginAuditLottery", [id, 0]);
    await this.passLottery();
  }

  /** Lets the time pass in which slots can be filled. */
  async passFilling(): Promise<void> {
    await this.stage.travel(this.stage.parameters.chainParameters.fillTimeout + 1);
  }

  /** Makes so many blocks, all at one time, that the hashes of earlier ones are gone. */
  async passSeeds(): Promise<void> {
    await this.stage.request("hardhat_mine", toQuantity(KEPT_BLOCKS), "0x0");
  }

  /** What comes next comes in the last second in which batches can be begun. */
  async passPosting(): Promise<void> {
    await this.stage.request("evm_setNextBlockTimestamp", toQuantity(this.spec.postingDeadline - 1));
  }

  /** Lets the time pass in which commitments can be opened, that for an audit included. */
  async passRevealing(): Promise<void> {
    const { revealFloor, fillTimeout } = this.stage.parameters.chainParameters;
    const replay = (BigInt(this.spec.batchSize) * this.spec.limits.steps) / 20_000_000n;
    await this.stage.travel(revealFloor + fillTimeout + Number(replay) + 1);
  }

  async claim(role: Role, slot = 0): Promise<void> {
    await this.stage.send(role, this.stage.market, "claim", [this.argument, [[0, slot]]]);
  }

  async release(role: Role, slot = 0): Promise<void> {
    await this.stage.send(role, this.stage.market, "release", [this.argument, 0, slot]);
  }

  async commit(role: Role, result: Result, { slot = 0, batch = 0, turn = 0 }: Seat = {}): Promise<void> {
    const { market, registry, game, deployment } = this.stage;
    const scope = this.spec.resolver === NOBODY ? market : game;
    const allotment = await registry.call<bigint>("allotmentOf", this.stage.address(role), scope.address);
    const { chainId, market: address } = deployment;
    const { root, totalSteps } = result;
    const sealed = commitment({
      assignmentId: assignmentId({ chainId, market: address, jobId: this.id, batch, slot, turn }),
      allotmentId: toBeHex(allotment, 32) as Hex,
      resultRoot: root,
      totalSteps,
      salt: SALT,
    });
    await this.stage.send(role, market, "claimAndCommit", [this.argument, [[batch, slot, turn, sealed]]]);
  }

  /** What the worker's software does before its first batch. */
  async requirePledges(role: Role): Promise<void> {
    const { market, registry, game } = this.stage;
    const allotment = await registry.call<bigint>("allotmentOf", this.stage.address(role), game.address);
    await this.stage.send(role, market, "requirePledges", [allotment]);
  }

  /** Opens a commitment. @throws Audited where the batch is drawn for an audit that nobody has taken. */
  async reveal(role: Role, result: Result, seat: Seat = {}, hint = ""): Promise<void> {
    if (await this.isDrawn(seat.batch)) throw new Audited();
    await this.open(role, result, seat, hint);
  }

  /** As {@link Reference.reveal}, whether the batch is drawn or not. */
  async open(role: Role, result: Result, { slot = 0, batch = 0 }: Seat = {}, hint = ""): Promise<void> {
    const opening = [batch, slot, result.root, result.totalSteps, SALT, hint];
    await this.stage.send(role, this.stage.market, "reveal", [this.id, [opening]]);
  }

  /** Somebody does the first batch again, whose only result was refuted, and is paid for it. */
  async redo(role: Role): Promise<void> {
    await this.commit(role, this.work.honest, { turn: 1 });
    await this.reveal(role, this.work.honest);
    await this.settle(role);
  }

  /** Whether the slot of an audit can be claimed; waits for the seed that says so. */
  async isDrawn(batch = 0): Promise<boolean> {
    for (;;) {
      const { status } = await this.stage.market.call<{ status: bigint }>("auditStatus", this.id, batch);
      if (status !== WAITING) return status === DRAWN;
      await this.stage.request("hardhat_mine", "0x1");
    }
  }

  /** Rate of audits for a batch that this owner claims now, in parts of a million. */
  auditRate(owner: Role, asked = this.spec.auditRate): Promise<bigint> {
    const argument = { ...this.argument, auditRate: asked };
    return this.stage.market.call<bigint>("auditRateOf", argument, 0, this.stage.address(owner));
  }

  /** Ends a batch, waiting for its window to be over if it is not. */
  async settle(role: Role, batch = 0): Promise<void> {
    const endsAt = Number(await this.stage.market.call<bigint>("windowEnd", this.argument, batch));
    const left = endsAt - (await this.stage.now());
    if (left > 0) await this.stage.travel(left + 1);
    await this.stage.send(role, this.stage.market, "settle", [this.argument, [batch], true]);
  }
}
