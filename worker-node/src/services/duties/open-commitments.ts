import type { Hex } from "@conun/sdk";
import type { AssignmentState } from "@conun/sdk/internal";
import { isBatchOver } from "@conun/sdk/internal";
import { isHeld, lastAttempt } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import { workerErrors } from "../../errors.ts";
import type { Commitment } from "../../store/journal.ts";
import type { SpareJournals } from "../../store/spare-journals.ts";
import type { BatchView, JobView } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import type { StateCheck } from "../state-check.ts";

/** Seconds for which commitments of a job are kept that is not on chain: it may come back with its blocks. */
const KEEP_UNKNOWN = 3600;
/** Seconds after its commitment for which the outputs of a result that was accepted are still handed out. */
const OWED = 86_400;
/** The same for one whose pay is withheld. Until then each start reads the chain from its job on. */
const WITHHELD = 90 * 86_400;

/** An assignment of ours with all that is known of it. */
export interface OpenCommitment {
  readonly job: JobView;
  readonly batch: BatchView;
  readonly mine: AssignmentState;
  /** Undefined: the journal has no opening. */
  readonly entry: Commitment | undefined;
}

type Orphan = Pick<OpenCommitment, "job" | "batch">;

/** Knows until when commitments are needed, and forgets them after that with all that was kept for them. */
export class OpenCommitments extends Component<
  Pick<Shared, "bundles" | "jobData" | "journal" | "log" | "market" | "results"> & {
    readonly stateCheck: Pick<StateCheck, "confirms">;
    readonly spares: Pick<SpareJournals, "restore">;
  }
> {
  /** Commitments without an opening, as of the last look. */
  #orphans: ReadonlyMap<Hex, Orphan> = new Map();

  get orphans(): readonly Orphan[] {
    return [...this.#orphans.values()];
  }

  /** How many results this operator committed to that cannot be revealed from here. */
  get unopened(): number {
    return this.#orphans.size;
  }

  /** Assignments that are committed to or revealed, and those that were paid and whose outputs may be owed. */
  *byJob(): Iterable<readonly [JobView, readonly OpenCommitment[]]> {
    const { journal, market } = this.parts;
    const entries = Map.groupBy(journal.all(), ({ job }) => job);
    const orphans = new Map<Hex, Orphan>();
    for (const job of market.jobs) yield [job, this.#of(job, entries.get(job.id) ?? [], orphans)];
    this.#orphans = orphans;
  }

  /** Whether outputs of a job whose batches have ended are still to be handed out. */
  owes(job: JobView): boolean {
    return this.parts.journal.all().some((entry) => entry.job === job.id && paidOf(job, entry) !== undefined);
  }

  /** Forgets those of assignments that have ended, or never came about, once the market has confirmed that; says which. */
  async forgetEnded(): Promise<readonly Commitment[]> {
    const { bundles, jobData, journal, market, stateCheck } = this.parts;
    const over = journal
      .all()
      .filter((entry) => this.#isOver(market.job(entry.job), entry) && stateCheck.confirms(entry));
    if (over.length === 0) return over;
    journal.forget(over.map(({ assignment }) => assignment));
    const needed = journal.bundles();
    for (const { bundle } of over) if (!needed.has(bundle)) await bundles.remove(bundle);
    const rest = new Set(journal.all().map(({ job }) => job));
    for (const job of new Set(over.map((entry) => entry.job))) {
      if (!rest.has(job) && market.job(job) === undefined) await jobData.forget(job);
    }
    return over;
  }

  #of(job: JobView, entries: readonly Commitment[], orphans: Map<Hex, Orphan>): readonly OpenCommitment[] {
    const open: OpenCommitment[] = [];
    const known = new Map(entries.map((entry) => [entry.assignment, entry]));
    // Hashing every id again would take much of a round.
    const ids = new Map(entries.map(({ batch, slot, turn, assignment }) => [`${batch} ${slot} ${turn}`, assignment]));
    for (const [index, slot] of job.mine) {
      const batch = job.batches.get(index);
      const mine = batch && lastAttempt(batch, slot);
      if (batch === undefined || (mine?.status !== "committed" && mine?.status !== "revealed")) continue;
      const id =
        ids.get(`${index} ${slot} ${mine.turn}`) ??
        this.parts.results.idOf({ jobId: job.id, batch: index, slot, turn: mine.turn });
      const made = known.get(id);
      const entry = made && isAttemptOf(made, mine) ? made : this.#restore(id, job, index, mine);
      if (entry === undefined && mine.status === "committed") {
        if (!this.#orphans.has(id)) this.#tell(job, index, id);
        orphans.set(id, { job, batch });
      } else open.push({ job, batch, mine, entry });
    }
    return [...open, ...entries.flatMap((entry) => paidOf(job, entry) ?? [])];
  }

  #restore(assignment: Hex, job: JobView, batch: bigint, mine: AssignmentState): Commitment | undefined {
    const { slot, turn, allotmentId: allotment, commitment } = mine;
    return (
      commitment && this.parts.spares.restore({ assignment, job: job.id, batch, slot, turn, allotment, commitment })
    );
  }

  #tell(job: JobView, batch: bigint, id: Hex): void {
    const { hint } = workerErrors.OPENING_MISSING;
    const message = "a commitment of this operator has no opening in the journal: it cannot be revealed from here";
    this.parts.log.error({ code: "OPENING_MISSING", job: job.id, batch: `${batch}`, assignment: id, hint }, message);
  }

  #isOver(job: JobView | undefined, entry: Commitment): boolean {
    if (job === undefined) return entry.createdAt + KEEP_UNKNOWN < Date.now() / 1000;
    const batch = job.batches.get(entry.batch);
    // A reorganisation may bring it back until then.
    if (batch === undefined || !this.parts.market.isDeep(batch.block)) return false;
    if (paidOf(job, entry) !== undefined) return false;
    if (isBatchOver(batch.status)) return true;
    const held = lastAttempt(batch, entry.slot);
    if (held === undefined || held.turn < entry.turn) return false;
    return !isAttemptOf(entry, held) || !isHeld(held);
  }
}

/** Whether an attempt on chain is the one that an entry was made for: who loses a race has one for another's. */
function isAttemptOf(entry: Commitment, { turn, allotmentId, commitment }: AssignmentState): boolean {
  if (turn !== entry.turn) return false;
  return commitment === undefined ? allotmentId === entry.allotment : commitment === entry.commitment;
}

/** An assignment that was paid while its outputs were not where the chain says, or whose pay waits for their delivery. */
function paidOf(job: JobView, entry: Commitment): OpenCommitment | undefined {
  const batch = job.batches.get(entry.batch);
  const mine = batch && lastAttempt(batch, entry.slot);
  if (batch === undefined || mine?.status !== "paid" || !isAttemptOf(entry, mine)) return undefined;
  const owed = !entry.stored || mine.hint !== entry.hint;
  const seconds = mine.withheld ? WITHHELD : owed && OWED;
  return seconds && Date.now() / 1000 < entry.createdAt + seconds ? { job, batch, mine, entry } : undefined;
}
