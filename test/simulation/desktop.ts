// A machine of the week of trainings: the real session and checkpoint code, with the part of the worker that pauses them.
import { createHash } from "node:crypto";
import { MachineSession, type MachineTask, NO_OFFER, type Outcome, type TaskRun } from "@conun/sdk/internal/scheduler";
import { type DesktopState, WEEK } from "../../bench/desktops/schedule.ts";
import { train } from "../../bench/desktops/training.ts";
import type { SimulatedLab } from "../../network-node/test/lib/scheduler-lab.ts";
import type { StoredCheckpoint } from "../../worker-node/src/services/checkpoints/stored-checkpoint.ts";

const OFFER = { threads: WEEK.threads, memoryMib: 16_384, gpus: 0 };

export interface Tally {
  starts: number;
  finished: number;
  computedSeconds: number;
}

interface DesktopParts {
  readonly lab: SimulatedLab;
  readonly folder: string;
  readonly tally: Tally;
  readonly storeOf: (task: MachineTask) => StoredCheckpoint;
}

interface Training {
  readonly phases: ReturnType<typeof train>;
  readonly store: StoredCheckpoint;
  readonly done: (outcome?: Outcome) => void;
  /** What is left of its present phase. */
  phase: { seconds: number; readonly isComputing: boolean };
  micros: number;
}

export class Desktop {
  readonly identity: { readonly role: "machine"; readonly name: string };
  session: MachineSession;
  state: DesktopState = "idle";
  readonly #parts: DesktopParts;
  readonly #trainings = new Set<Training>();

  constructor(name: string, parts: DesktopParts) {
    this.identity = { role: "machine", name };
    this.#parts = parts;
    this.session = this.#newSession();
  }

  get isOffline(): boolean {
    return this.state === "off";
  }

  change(state: DesktopState): void {
    this.state = state;
    if (state === "off") {
      // After a loss of power, the server hears nothing, and only the disk remains.
      this.#parts.lab.cut(this, false);
      this.#trainings.clear();
      this.session = this.#newSession();
    }
    this.session.setOffer(state === "idle" ? OFFER : NO_OFFER);
    this.session.setPaused(state !== "idle");
  }

  async compute(seconds: number): Promise<void> {
    if (this.state === "idle") await Promise.all([...this.#trainings].map((one) => this.#advance(one, seconds)));
  }

  work(): void {
    this.session.tick();
  }

  #newSession(): MachineSession {
    const { lab } = this.#parts;
    return new MachineSession({ offer: OFFER, now: () => lab.now, run: (task, done) => this.#start(task, done) });
  }

  #start(task: MachineTask, done: Training["done"]): TaskRun {
    const { folder, storeOf, tally } = this.#parts;
    const store = storeOf(task);
    const phases = train(folder, createHash("sha256").update(task.input).digest("hex"), store);
    const training = { phases, store, done, phase: { seconds: 0, isComputing: false }, micros: 0 };
    this.#trainings.add(training);
    tally.starts++;
    return {
      stop: () => this.#end(training),
      progress: () => ({ micros: training.micros, savedSeconds: store.savedSeconds }),
    };
  }

  async #advance(training: Training, seconds: number): Promise<void> {
    const { tally } = this.#parts;
    for (let left = seconds; ;) {
      const part = Math.min(left, training.phase.seconds);
      left -= part;
      training.phase.seconds -= part;
      training.micros += 1e6 * part;
      if (training.phase.isComputing) tally.computedSeconds += part;
      if (training.phase.seconds > 0) return;
      const next = await training.phases.next();
      if (next.done) {
        tally.finished++;
        return this.#end(training, { code: 0, output: next.value, micros: training.micros });
      }
      training.phase = { ...next.value };
      // Saves are so far apart that each one's upload is due at once.
      if (training.store.isBehind) await training.store.flush();
    }
  }

  #end(training: Training, outcome?: Outcome): void {
    if (this.#trainings.delete(training)) training.done(outcome);
  }
}
