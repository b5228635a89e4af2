import { roughCon } from "@conun/cli-kit/internal";
import { createLogUpdate } from "log-update";
import type { Output } from "../output/output.ts";
import { count, table } from "../output/output.ts";
import type { Story } from "./story.ts";

/** Shows the demonstration: redrawn in place in a terminal, plain lines elsewhere. */
export interface View {
  /** A line that stays. */
  line(text: string): void;
  update(story: Story, seconds: number): void;
  /** Leaves the last state on the screen. */
  end(): void;
}

const BAR = 30;

export function createView(out: Output): View {
  if (!out.live) return { line: out.note, update: () => undefined, end: () => undefined };
  const draw = createLogUpdate(process.stderr, { showCursor: false });
  let frame = "";
  return {
    line(text) {
      draw.clear();
      out.note(text);
      if (frame !== "") draw(frame);
    },
    update(story, seconds) {
      frame = render(story, seconds);
      draw(frame);
    },
    end() {
      if (frame !== "") draw.done();
      frame = "";
    },
  };
}

export function render(story: Story, seconds: number): string {
  const ended = story.settled + story.refunded;
  const filled = Math.round((ended / story.batches) * BAR);
  const bar = "█".repeat(filled) + "░".repeat(BAR - filled);
  return `\n  ${bar}  ${ended}/${story.batches} batches settled, ${seconds.toFixed(0)} s\n\n${workerTable(story)}\n`;
}

export function workerTable(story: Story): string {
  return table(story.deeds, {
    worker: ({ name }) => name,
    batches: ({ claimed }) => claimed,
    revealed: ({ revealed }) => revealed,
    earned: ({ paid }) => roughCon(paid),
    refuted: ({ refuted }) => (refuted === 0 ? "" : count(refuted, "time")),
    lost: ({ refuted, slashed }) => (refuted === 0 ? "" : roughCon(slashed)),
  });
}
