import { ConunError } from "@conun/sdk";

/**
 * Replaces the placeholder `JOB` in an error's hint, if the error or its command names a job.
 *
 * @param typed The command's argument.
 */
export function nameJobInHint(error: unknown, typed: string | undefined): void {
  if (!(error instanceof ConunError)) return;
  const { jobId } = error.details;
  const id = typeof jobId === "string" ? jobId.slice(0, 10) : typed;
  if (id !== undefined) Object.assign(error, { hint: error.hint.replace(/(?<= )JOB\b/g, () => id) });
}
