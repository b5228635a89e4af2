import { type Findings, isChecked } from "./findings.ts";

/** Why a saved result may be wrong: its worker was proved wrong elsewhere, or the checks that cover it are not done. */
export type Caveat = "suspect" | "unchecked";

/** Is part of the name of a file that holds such a result. */
export const suffixOf = (caveat: Caveat | undefined): string => (caveat === undefined ? "" : `.${caveat}`);

/** The caveat of a worker's result. Its root is left out where it is not at hand. */
export type CaveatOf = (result: { readonly index: number; readonly root?: string }) => Caveat | undefined;

/**
 * The caveats as they stand now. The findings' sets go on growing, which must not clear a result that was fetched earlier.
 *
 * @param canRecompute False for a job that no browser can check.
 */
export function caveatsOf(findings: Findings, suspect: ReadonlySet<number>, canRecompute: boolean): CaveatOf {
  const corrected = new Set(findings.corrected.keys());
  const confirmed = new Set(findings.confirmed);
  const roots = new Set([...findings.roots, ...findings.lies.map(({ root }) => root)]);
  return ({ index, root }) => {
    if (suspect.has(index)) return "suspect";
    if (!canRecompute || findings.isOver || corrected.has(index)) return undefined;
    const isSeen = root === undefined || roots.has(root);
    return isSeen && (isChecked(findings) || confirmed.has(index)) ? undefined : "unchecked";
  };
}
