import { at } from "../../scripts/lib/workspace.ts";
import { isCurrent, PROGRAM_BUNDLES } from "../../scripts/suites/programs.ts";

/**
 * The file that starts one of our programs: its bundle, which loads in a quarter of the time, or the source if the
 * bundle is out of date or coverage is being measured.
 *
 * @param source Path from the repository's root.
 */
export function scriptOf(source: string): string {
  const bundle = PROGRAM_BUNDLES.find((one) => one.source === source);
  return bundle !== undefined && !process.env.NODE_V8_COVERAGE && isCurrent(bundle) ? bundle.file : at(source);
}
