import { confirm, hasTerminal } from "@conun/cli-kit/internal";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";

/** Asks before a step that cannot be taken lightly. @throws CliError `CONFIRMATION_MISSING` */
export async function requireConsent(
  { yes, signal, out }: Context,
  warning: string,
  hint = "Add --yes to confirm.",
): Promise<void> {
  if (yes) return out.note(warning);
  if (hasTerminal() && (await confirm(`${warning} Continue?`, false, { signal }))) return;
  throw cliError("CONFIRMATION_MISSING", `Not confirmed: ${warning}`, { hint });
}
