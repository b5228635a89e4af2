import { type Address, type ResultRoot, sameAddress } from "../../protocol/primitives.ts";
import type { BatchState } from "../../protocol/state.ts";
import type { TaskResult } from "../track/outputs.ts";
import type { StreamedBatch, TrustedLab } from "../track/trusted-lab.ts";
import type { CheckOptions } from "./options.ts";

interface Parts extends Pick<CheckOptions, "onConfirmed" | "onVerdict">, Pick<TrustedLab, "nameOf"> {
  readonly isDishonest: (member: Address) => boolean;
  readonly distrust: (member: Address) => void;
}

interface Entry extends Pick<StreamedBatch, "member" | "root"> {
  readonly tasks: number;
  /** Its member has committed to a result, which cannot be revealed until an auditor has done the same. */
  isAudited: boolean;
}

/** The batches of a job with fraud proofs that were delivered from its mailbox, until the chain or this machine has them too. */
export class StreamedBatches {
  readonly #parts: Parts;
  readonly #entries = new Map<bigint, Entry>();
  readonly #named = new Set<Address>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Tasks that count as delivered although they are not revealed, so that nothing waits for an audit. */
  get auditedTasks(): number {
    const audited = [...this.#entries.values()].filter((one) => one.isAudited && !this.#parts.isDishonest(one.member));
    return audited.reduce((all, { tasks }) => all + tasks, 0);
  }

  /** The batches to compute locally if the job ends without them: those that have counted, and those in doubt. */
  get owed(): bigint[] {
    const owed = [...this.#entries].filter(([, one]) => one.isAudited || this.#parts.isDishonest(one.member));
    return owed.map(([batch]) => batch);
  }

  rootOf(batch: bigint): ResultRoot | undefined {
    return this.#entries.get(batch)?.root;
  }

  add({ batch, member, root }: StreamedBatch): void {
    this.#entries.set(batch.batch, { member, root, tasks: batch.count, isAudited: false });
  }

  see({ batch, assignments }: BatchState): void {
    const entry = this.#entries.get(batch);
    if (entry === undefined) return;
    const hasCommitted = assignments.some((one) => one.status === "committed" && sameAddress(one.owner, entry.member));
    entry.isAudited ||= hasCommitted && assignments.some(({ slot }) => slot > 0);
    // From here on it can be compared, which is worth the wait.
    if (assignments.some(({ resultRoot }) => resultRoot !== undefined)) entry.isAudited = false;
  }

  /**
   * @param results All of one batch. If their root is not the streamed one, this machine must have computed them.
   * @returns Those that have to be delivered.
   */
  reconcile(results: readonly TaskResult[]): readonly TaskResult[] {
    const [first] = results;
    const entry = first && this.#entries.get(first.batch);
    if (first === undefined || entry === undefined) return results;
    this.#entries.delete(first.batch);
    if (first.root !== entry.root) {
      this.#report(entry.member, first.batch);
      return results;
    }
    const confirmed = results.filter(({ check }) => check === "recomputed").map(({ index }) => index);
    if (confirmed.length > 0) this.#parts.onConfirmed?.(confirmed);
    return results.filter(({ check }) => check === "corrected");
  }

  #report(member: Address, batch: bigint): void {
    const { distrust, nameOf, onVerdict } = this.#parts;
    if (this.#named.has(member)) return;
    this.#named.add(member);
    distrust(member);
    const message = `Member ${nameOf(member)} streamed a wrong result for batch ${batch}. It has been replaced, and this machine recomputes that member's other results.`;
    onVerdict?.({ outcome: "corrected", isTrusted: true, liars: [member], suspects: [], message });
  }
}
