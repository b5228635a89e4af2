export const PIPE_WARNING =
  "warning: a pipe succeeds even if one of its first commands fails; to fail the task then, write: bash -o pipefail -c '...'";

/** Whether a command is a shell script with a pipe, of which only the last exit code counts. */
export function hidesFailures([program = "", ...args]: readonly string[] = []): boolean {
  const hasPipe = (script: string): boolean => /[^|]\|[^|]/.test(script.replace(/\\.|'[^']*'|"[^"]*"/g, " "));
  return /(^|\/)(ba|da|z)?sh$/.test(program) && args.some(hasPipe) && !args.some((arg) => arg.includes("pipefail"));
}
