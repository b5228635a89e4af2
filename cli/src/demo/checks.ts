import { cliError } from "../errors.ts";
import type { Context } from "../globals.ts";

/** Something that has to be so, and whether it is. */
export interface Check {
  readonly what: string;
  readonly holds: boolean;
}

/**
 * Ends a demonstration with its report.
 *
 * @param next Commands to try while `dev` runs.
 * @throws CliError `DEMO_FAILED` unless all checks hold.
 */
export function conclude({ out }: Context, checks: readonly Check[], seconds: number, next: readonly string[]): void {
  const wrong = checks.filter(({ holds }) => !holds).map(({ what }) => what);
  const text = [
    ...checks.map(({ what, holds }) => `${holds ? "yes" : "NO "}  ${what}`),
    "",
    "Try next, while `dev` runs:",
    ...next.map((command) => `  ${command}`),
  ].join("\n");
  out.result({ ok: wrong.length === 0, seconds, checks }, text);
  if (wrong.length > 0) throw cliError("DEMO_FAILED", `These checks failed: ${wrong.join("; ")}.`);
}
