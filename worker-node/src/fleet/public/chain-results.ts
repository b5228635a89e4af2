import { batchRange, type Hex, isContractError, type JobId } from "@conun/sdk";
import { challenge, concedeGame, type PlayedGame } from "@conun/sdk/dispute";
import { lastAttempt } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import type { Task } from "../../runtime/execute.ts";
import type { Shared } from "../../services/service.ts";
import type { Doubts } from "../../services/work/doubts.ts";
import type { Preparer } from "../../services/work/preparer.ts";
import type { JobView } from "../../strategy/view.ts";
import { BURN_ADDRESS } from "./pay/balance.ts";

interface ChainResultsParts extends Pick<Shared, "drafts" | "journal" | "library" | "outbox" | "results" | "signal"> {
  readonly defended: () => readonly PlayedGame[];
  readonly doubts: Pick<Doubts, "note">;
  readonly preparer: Pick<Preparer, "known" | "tasks">;
}

export interface LoadedBatch {
  readonly tasks: readonly Task[];
  readonly program: Uint8Array;
  /** Undefined if no task of the job has been timed since the worker started. */
  readonly taskSeconds: number | undefined;
}

export interface WrongAttempt {
  readonly batch: bigint;
  readonly slot: number;
  readonly turn: number;
  readonly task: number;
}

/** The worker's results, as the review of unchecked answers needs them. */
export class ChainResults extends Component<ChainResultsParts> {
  /** Whether a batch has a draft, or a commitment in the journal. */
  isInHand(job: Hex, batch: bigint): boolean {
    const { drafts, journal } = this.parts;
    return drafts.find(job, batch) !== undefined || journal.newest(job, batch) !== undefined;
  }

  /** Keeps a batch's program loaded while its tasks are in use. */
  async withTasks(job: JobView, batch: bigint, use: (loaded: LoadedBatch) => Promise<unknown>): Promise<void> {
    const { library, preparer, signal } = this.parts;
    using material = await library.material(job, signal);
    const tasks = await preparer.tasks({ job, material, timing: "unknown" }, batch, signal);
    const prepared = preparer.known(job);
    const taskSeconds = prepared?.timing === "unknown" ? undefined : prepared?.taskSeconds;
    await use({ tasks, program: material.program, taskSeconds });
  }

  /**
   * Keeps a result that is known to be wrong from becoming final, or from holding up its job until a dispute times out: the
   * coordinator concedes a challenge, and makes one itself if there is none. It can be called again at any point.
   */
  async retract(job: JobView, { batch, slot, task, turn }: WrongAttempt): Promise<void> {
    const { defended, doubts, outbox, results } = this.parts;
    const place = { jobId: job.id as JobId, batch, slot, turn };
    const entry = results.commitment(place);
    if (entry !== undefined) doubts.note(entry.bundle, "wrong");
    const view = job.batches.get(batch);
    const attempt = view && lastAttempt(view, slot);
    if (attempt?.turn !== turn || attempt.status !== "revealed") return;
    const { spec } = job;
    const position = BigInt(task) - batchRange(spec, batch).firstTask;
    // The operator cannot be both sides of a dispute.
    const own = { ...place, position, challenger: attempt.owner === attempt.operator ? BURN_ADDRESS : attempt.owner };
    const unanswered = defended().find(
      ({ clock, game }) => clock.state === "challenged" && results.idOf(game) === results.idOf(place),
    );
    const facts = { job: job.id, batch: `${batch}` };
    try {
      if (unanswered === undefined) await outbox.send(challenge, { ...own, spec }, "challenged our own result", facts);
      await outbox.send(
        concedeGame,
        { game: unanswered?.game ?? own, spec },
        "retracted a wrong result",
        facts,
        "warn",
      );
    } catch (error) {
      if (!isContractError(error, "AssignmentNotRevealed", "GamePlayed", "GameStateWrong", "WindowOver")) throw error;
    }
  }
}
