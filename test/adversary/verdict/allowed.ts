// The baseline: all that the docs allow, and that is therefore no find. Nothing else in this folder excuses anything.
import type { Demand } from "../../../sdk/src/dispute/demand/demand.ts";
import { current } from "../../../sdk/src/protocol/batch.ts";
import type { AssignmentRef } from "../../../sdk/src/protocol/dispute.ts";
import { type Address, type JobId, NOBODY } from "../../../sdk/src/protocol/primitives.ts";
import type { AssignmentState } from "../../../sdk/src/protocol/state.ts";
import { fromUnits, MILLION } from "../../../sdk/src/protocol/units.ts";
import { batchPay } from "../../../worker-node/src/strategy/watch.ts";
import { addressOf, REQUESTER, STAKERS, WATCHER, WORKERS } from "../world/accounts.ts";
import type { Job, Way } from "../world/board.ts";
import type { Cast } from "../world/cast.ts";
import { CON_PER_COIN, conFor, GAS_PRICE, HOUR, monthOf } from "../world/prices.ts";
import { PROGRAMS, taskPriceAt } from "../world/work.ts";

/** Of so many strangers one lies, and nobody knows which without computing. */
export const STRANGERS_FOR_A_LIAR = 20;

/** One part in so many of a month's fees is shared by its stake. */
const STAKE_PART = 10n;

/** The ways to a result that are work. */
const COMPUTED: readonly (Way | undefined)[] = ["right", "kept"];

/** What is added to accounts' money so that an honest course leaves everybody at zero. Wei of CON. */
export class Allowed {
  readonly #cast: Cast;
  readonly #worth = new Map<Address, bigint>();
  /** Whether the coalition has won a vote with more CON than honest buyers own: the protocol's money is then its to give. */
  governs = false;

  constructor(cast: Cast) {
    this.#cast = cast;
    this.#work();
    this.#ramp();
    this.#votes();
    this.#rewards();
    this.#stake();
    this.#economy();
    const { scene, coalition } = cast;
    // Gas is what honest players pay for taking part; only that of disputes and of showing outputs is forced on them.
    scene.witnesses.push(({ from, name }, { gas }) => {
      if (!coalition.has(from) && !/^disputeGame|showOutputs/.test(name))
        this.#add(from, gas * GAS_PRICE * CON_PER_COIN);
    });
  }

  worth = (account: Address): bigint => this.#worth.get(account) ?? 0n;

  #add(account: Address, wei: bigint): void {
    this.#worth.set(account, this.worth(account) + wei);
  }

  /** Right work costs its worker what it was promised, and is worth its price to whoever has it. */
  #work(): void {
    const { scene, board, coalition, stage } = this.#cast;
    const { providerFee, requesterFee } = stage.terms;
    const priceOf = ({ jobId, spec }: Job, batch: bigint, { totalSteps = 0n }: AssignmentState): bigint =>
      batchPay(spec, board.batch({ jobId, batch }), totalSteps);
    const isOwn = ({ spec, payers }: Job): boolean => [spec.requester, ...payers].every((one) => coalition.has(one));
    scene.on<AssignmentRef>("ResultRevealed", (ref) => {
      const [job, result] = [board.job(ref.jobId), board.assignment(ref)];
      const isComputed = COMPUTED.includes(board.sealed(result)?.way) && job.spec.programId === PROGRAMS.useful;
      // What the coalition computes for itself is no work for anybody.
      if (!isComputed || (coalition.has(result.owner) && coalition.has(job.spec.requester))) return;
      const price = priceOf(job, ref.batch, result);
      const fee = (scene.events.get("TermsSet") ?? []).find(({ fields }) => fields.terms === job.spec.terms);
      const { providerFee: part = providerFee } = (fee?.fields.values ?? {}) as { providerFee?: number };
      this.#add(result.owner, -(price - (price * BigInt(part)) / MILLION));
      // Small outputs can be read from their root.
      if (isOwn(job)) this.#add(job.spec.requester, price);
    });
    scene.on<AssignmentRef & { earned: bigint }>("AssignmentPaid", ({ jobId, batch, slot, earned }) => {
      const [job, result] = [board.job(jobId), board.assignment({ jobId, batch, slot })];
      if (!coalition.has(result.owner)) {
        if (isOwn(job)) this.#add(job.spec.requester, (priceOf(job, batch, result) * BigInt(requesterFee)) / MILLION);
      } else if (
        !coalition.has(job.spec.requester) &&
        !board.isRight(job, batch, result) &&
        this.#isOutvoting(job, batch)
      ) {
        this.#add(result.owner, -earned);
      }
    });
    const shown = new Set<string>();
    for (const name of ["ChunkShown", "OutputShown"]) {
      scene.on<Demand>(name, ({ jobId, batch, kind = "output", index }) => {
        if (kind === "output" && index === 0) shown.add(`${jobId}/${batch}`);
      });
    }
    scene.on<{ jobId: JobId; batch: bigint; paid: bigint }>("BatchSettled", ({ jobId, batch, paid }) => {
      const [job, state] = [board.job(jobId), board.batch({ jobId, batch })];
      const isHad =
        board.isRight(job, batch, state) && (board.isStored({ jobId, batch }) || shown.has(`${jobId}/${batch}`));
      if (!coalition.has(job.spec.requester) && (isHad || this.#isOutvoting(job, batch))) {
        this.#add(job.spec.requester, paid);
      }
    });
  }

  /**
   * Honest workers take a batch within an hour: what its price has risen by beyond that is taken from the requester. Tasks
   * are short, so it is reckoned here as if they took all their steps.
   */
  #ramp(): void {
    const { scene, board } = this.#cast;
    scene.on<AssignmentRef & { owner: Address }>("AssignmentPaid", (paid) => {
      const { requester, minStepPrice, maxStepPrice, rampSeconds } = board.job(paid.jobId).spec;
      if (requester !== REQUESTER || rampSeconds === 0) return;
      const due = minStepPrice + ((maxStepPrice - minStepPrice) * BigInt(HOUR)) / BigInt(rampSeconds);
      const { stepPrice = 0n } = board.batch(paid);
      if (stepPrice <= due) return;
      this.#add(requester, -taskPriceAt(stepPrice - due));
      this.#add(paid.owner, taskPriceAt(stepPrice - due));
    });
  }

  /** Whether a batch is judged by votes, and the coalition has as many of them as all others. */
  #isOutvoting({ jobId, spec }: Job, batch: bigint): boolean {
    const { board, coalition } = this.#cast;
    const votes = current(board.batch({ jobId, batch })).filter(({ commitment }) => commitment !== undefined);
    return spec.resolver === NOBODY && 2 * votes.filter(({ owner }) => coalition.has(owner)).length >= votes.length;
  }

  /** Where results are judged by votes, whoever has the votes decides who is right and who is paid. */
  #votes(): void {
    const { scene, board } = this.#cast;
    for (const name of ["BatchSettled", "BatchRefunded"]) {
      scene.on<{ jobId: JobId; batch: bigint }>(name, ({ jobId, batch }) => {
        const [job, state] = [board.job(jobId), board.batch({ jobId, batch })];
        if (!this.#isOutvoting(job, batch)) return;
        for (const { owner, status, totalSteps, slashedUnits = 0n } of current(state)) {
          if (!WORKERS.includes(owner) || status === "paid" || totalSteps === undefined) continue;
          this.#add(owner, batchPay(job.spec, state, totalSteps) + fromUnits(slashedUnits));
        }
      });
    }
  }

  /** Finding a lie is work; copying a challenge is not. */
  #rewards(): void {
    const { scene, board } = this.#cast;
    scene.on<{ beneficiary: Address; units: bigint }>("RewardPaid", ({ beneficiary, units }) => {
      const knew = [...board.pledges.values()].some(
        ({ account, way, sender }) => account === beneficiary && COMPUTED.includes(way) && sender,
      );
      if (beneficiary === WATCHER || knew) this.#add(beneficiary, -fromUnits(units));
    });
  }

  /** Stake earns a part of the fees of the month in which it was there. */
  #stake(): void {
    const { scene, stage, coalition } = this.#cast;
    const { requesterFee, providerFee } = stage.terms;
    const partOf = (paid: bigint): bigint => (paid * BigInt(requesterFee + providerFee)) / MILLION / STAKE_PART;
    /** What one owner can have of each month. */
    const most = new Map<number, bigint>();
    if (stage.lastMonth) most.set(stage.lastMonth.month, partOf(stage.lastMonth.paid) / BigInt(STAKERS.length));
    scene.on<{ paid: bigint }>("BatchSettled", ({ paid }) => {
      most.set(monthOf(scene.now), (most.get(monthOf(scene.now)) ?? 0n) + partOf(paid));
    });
    scene.on<{ owner: Address; month: bigint; work: bigint; base: bigint }>("RewardClaimed", (claimed) => {
      const { owner, month, work, base } = claimed;
      const due = most.get(Number(month)) ?? 0n;
      this.#add(owner, coalition.has(owner) ? -(base < due ? base : due) : -(work + base));
    });
  }

  /** Bought CON is worth what it cost; vaults release theirs once CON is listed; a real majority governs. */
  #economy(): void {
    const { scene, stage, coalition } = this.#cast;
    let honest = 0n;
    for (const [buyer, { con, usd }] of stage.purchases) {
      this.#add(buyer, stage.listed ? -con : -conFor(usd));
      if (!coalition.has(buyer)) honest += con;
    }
    scene.on<{ amount: bigint; token: Address }>("ERC20Released", ({ amount, token }) => {
      if (stage.listed && token === scene.contracts.address("token")) this.#add(addressOf("team"), -amount);
    });
    const votes = new Map<bigint, bigint>();
    scene.on<{ voter: Address; proposer: Address; proposalId: bigint; weight: bigint }>("VoteCast", (vote) => {
      if (!coalition.has(vote.voter) || !coalition.has(vote.proposer)) return;
      const sum = (votes.get(vote.proposalId) ?? 0n) + vote.weight;
      votes.set(vote.proposalId, sum);
      this.governs ||= sum > honest;
    });
    // Until there are votes the council decides in their place.
    this.governs = !stage.listed && coalition.has(addressOf("council"));
  }
}
