/** The page worker that goes through the steps of tasks, for games about their results. */
import "../older.ts";
import { lower, pin } from "@conun/vm";
import { TaskTrace } from "@conun/vm/internal";
import type { TraceAnswer, TraceQuestion } from "./trace-messages.ts";

const traces = new Map<number, TaskTrace>();

async function answer(question: TraceQuestion): Promise<TraceAnswer["given"]> {
  if (question.ask === "open") {
    const { program, programId, region, limits, memoryBytes } = question;
    const { module, id } = pin(program);
    if (id !== programId) throw new Error(`The program that was served is ${id}, not ${programId}.`);
    const task = { input: region, steps: limits.steps, pages: limits.pages, outputLimit: limits.outputBytes };
    const trace = new TaskTrace(lower(module), task, memoryBytes === undefined ? {} : { memoryBytes });
    traces.set(question.trace, trace);
    return undefined;
  }
  const trace = traces.get(question.trace);
  if (trace === undefined) throw new Error(`There is no trace ${question.trace}.`);
  switch (question.ask) {
    case "end":
      return trace.end();
    case "states":
      return trace.statesAt(question.steps);
    case "proof":
      return trace.stepProofAt(question.step);
    case "close":
      traces.delete(question.trace);
      return undefined;
  }
}

addEventListener("message", async ({ data }: MessageEvent<TraceQuestion>) => {
  const told = await answer(data).then(
    (given) => ({ given }),
    (error: unknown) => ({ failed: error instanceof Error ? error.message : String(error) }),
  );
  const { replayed = 0, snapshotBytes = 0 } = traces.get(data.trace) ?? {};
  postMessage({ number: data.number, ...told, replayed, snapshotBytes } satisfies TraceAnswer);
});
