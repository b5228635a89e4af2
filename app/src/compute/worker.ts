/** The page worker in which strangers' programs run: the machine's `Runner`, one task at a time. */
import "../older.ts";
import { type CompiledProgram, compileProgramAsync, HostFailure, ProgramRefused, pin, Runner } from "@conun/vm";
import type { Answer, Question } from "./messages.ts";

const runner = new Runner();
const programs = new Map<string, CompiledProgram>();

async function answer(question: Question): Promise<Answer> {
  if (question.ask === "load") {
    const { module, id } = pin(question.program);
    programs.set(id, await compileProgramAsync(module, id));
    return { told: "loaded", programId: id };
  }
  const program = programs.get(question.programId);
  if (program === undefined) throw new Error(`${question.programId} is not loaded.`);
  const started = performance.now();
  const result = runner.run(program, question.region, question.limits);
  return { told: "result", result, seconds: (performance.now() - started) / 1000 };
}

/** What the machine says of a failure. An engine out of memory throws RangeError wherever it happens to be. */
function failed(error: unknown): Answer {
  const { message, hint = "" } = error as { readonly message: string; readonly hint?: string };
  if (error instanceof ProgramRefused) return { told: "failed", code: "PROGRAM_REFUSED", message, hint };
  const full = error instanceof HostFailure || error instanceof RangeError;
  return { told: "failed", code: full ? "DOES_NOT_FIT" : "COMPUTER_BROKEN", message: String(message), hint };
}

addEventListener("message", async ({ data }: MessageEvent<Question>) => {
  postMessage(await answer(data).catch(failed));
});
