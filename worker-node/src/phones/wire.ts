import { z } from "zod";
import type { PhoneStatus } from "../services/status/extension-status.ts";
import type { PhoneReport, Pile } from "./messages.ts";

const count = z.number().int().nonnegative();
const reportSchema = z.object({
  pile: count,
  answers: z
    .array(
      z.object({
        task: count,
        kind: z.enum(["halted", "trapped"]),
        code: count,
        steps: z.string().regex(/^\d{1,19}$/),
        seconds: z.number().nonnegative(),
      }),
    )
    .max(1000),
  unfit: count.optional(),
});

/** Reads what a phone sends: the form's `report`, and an `output` for each answer in it. Throws if it is nonsense. */
export async function readReport(type: string, body: Uint8Array<ArrayBuffer>): Promise<PhoneReport> {
  const form = await new Response(body, { headers: { "content-type": type } }).formData();
  const { answers, pile, unfit } = reportSchema.parse(JSON.parse(String(form.get("report"))));
  const outputs = form.getAll("output");
  const told = answers.map(async ({ task, seconds, steps, ...rest }, at) => {
    const output = outputs[at];
    if (!(output instanceof Blob)) throw new TypeError(`answer ${at} has no output`);
    return { task, seconds, outcome: { ...rest, steps: BigInt(steps), output: await output.bytes() } };
  });
  return { pile, unfit, answers: await Promise.all(told) };
}

/** What a phone gets: `tasks` with an `input` for each, and in `me` how it is doing. */
export function writePile({ pile, tasks }: Pile, me: PhoneStatus | undefined): FormData {
  const form = new FormData();
  const told = tasks.map(({ offer: { job, taskSeconds } }) => {
    const { steps, pages, outputBytes } = job.spec.limits;
    const limits = { steps: `${steps}`, pages: Number(pages), outputBytes: Number(outputBytes) };
    return { job: job.id, program: job.spec.programId, limits, seconds: taskSeconds };
  });
  form.set("tasks", JSON.stringify({ pile, tasks: told, me }));
  for (const { slot } of tasks) form.append("input", new Blob([slot.task.input as Uint8Array<ArrayBuffer>]));
  return form;
}
