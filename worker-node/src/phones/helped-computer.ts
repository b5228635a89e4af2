import type { Computed, Computes, Run } from "../runtime/computer.ts";
import { ComputerAround } from "../runtime/computer-around.ts";
import type { Outcome, Task } from "../runtime/execute.ts";
import type { PhoneBooks, PhoneShare } from "./books.ts";
import type { Offer, Offers } from "./offers.ts";
import type { Slot } from "./slot.ts";

interface HelpedComputerParts {
  readonly computer: Computes;
  readonly offers: Offers;
  readonly books: Pick<PhoneBooks, "share">;
}

/** Runs batches as {@link Computer} does, with phones that help. */
export class HelpedComputer extends ComputerAround<HelpedComputerParts> {
  async run(run: Run): Promise<Computed> {
    const { computer, offers } = this.parts;
    const { work, tasks, taskSeconds = 0, signal, onStart, onDone } = run;
    if (work === undefined) return computer.run(run);
    const onPassed = () => {
      onStart?.();
      onDone?.();
    };
    const offer = offers.open({ ...work, taskSeconds, signal, onPassed }, tasks);
    try {
      let [here, coreSeconds] = [0, 0];
      // What a phone said that was dropped since is left over.
      for (let left = offer.slots; left.length > 0; left = offer.slots.filter(({ outcome }) => outcome === undefined)) {
        const onBegun = (isFirst: boolean) => {
          if (isFirst) here++;
          onStart?.();
        };
        const own = { tasks: left.map((slot) => ownTask(slot, onBegun, onDone)), taskSeconds, signal };
        coreSeconds += (await computer.run(own)).coreSeconds;
      }
      this.#note(offer);
      const outcomes = offer.slots.map(({ outcome }) => outcome as Outcome);
      // As if all tasks had run here: that is what batches are chosen by.
      const each = here === 0 ? taskSeconds : coreSeconds / here;
      return { outcomes, coreSeconds: each * tasks.length };
    } finally {
      offers.close(offer);
    }
  }

  #note({ job, batch, pay, slots }: Offer): void {
    const shares = new Map<string, PhoneShare>();
    for (const { credit, outcome } of slots) {
      if (credit === undefined || outcome === undefined) continue;
      const { phone } = credit;
      const before = shares.get(phone) ?? { job: job.id, batch, phone, steps: 0n, checked: 0n, pay: 0n };
      const checked = before.checked + (credit.checked ? outcome.steps : 0n);
      shares.set(phone, {
        ...before,
        steps: before.steps + outcome.steps,
        checked,
        pay: before.pay + pay(outcome.steps),
      });
    }
    this.parts.books.share(job.id, batch, [...shares.values()]);
  }
}

/** The task as the worker's own cores see it: done, if a phone was faster. */
function ownTask(slot: Slot, onBegun: (isFirst: boolean) => void, onDone: (() => void) | undefined): Task {
  const answer = async (compute: () => Promise<Outcome>): Promise<Outcome> => {
    if (slot.outcome !== undefined && !slot.begun) return slot.outcome;
    onBegun(!slot.begun);
    const outcome = await slot.compute(compute);
    onDone?.();
    return outcome;
  };
  return { ...slot.task, answer };
}
