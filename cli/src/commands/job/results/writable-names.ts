/** Refuses, before payment, names that the file system of the results would refuse or confuse afterwards. */
import { basename, dirname } from "node:path";
import { type NameRules, printableName, withAllowedNames } from "@conun/vm/internal";
import { cliError } from "../../../errors.ts";
import { nameRulesAt, STRICTEST_NAMES } from "./name-rules.ts";

function caseTwinsIn(names: readonly string[]): readonly [string, string] | undefined {
  const seen = new Map<string, string>();
  for (const name of names) {
    const other = seen.get(name.toLowerCase());
    if (other !== undefined) return [other, name];
    seen.set(name.toLowerCase(), name);
  }
  return undefined;
}

/**
 * Inputs may lie on a file system that tells more names apart, such as that of WSL.
 *
 * @param names The input files, after which the results are named.
 * @throws CliError USAGE; as {@link nameRulesAt}.
 */
export async function requireDistinctNames(folder: string, names: readonly string[]): Promise<void> {
  const twins = caseTwinsIn(names);
  if (twins === undefined || !(await nameRulesAt(folder)).ignoresCase) return;
  const both = twins.map(printableName).join(" and ");
  throw cliError("USAGE", `The results of ${both} would have the same name, because the disk ignores case.`, {
    hint: "Rename one of these inputs, or give --out a folder on a file system that distinguishes case.",
  });
}

/** Whether a file can have this path's last name. Throws as {@link nameRulesAt}. */
export async function hasAllowedName(path: string): Promise<boolean> {
  const isAllowedBy = (rules: NameRules): boolean =>
    withAllowedNames({ files: new Map(), folders: [basename(path)] }, rules).renamed === undefined;
  return isAllowedBy(STRICTEST_NAMES) || isAllowedBy(await nameRulesAt(dirname(path)));
}
