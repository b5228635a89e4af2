// macOS usually ignores case in file names. Of two files of an environment that differ only in that, it keeps one.
import { PREFIX } from "./conda-install.ts";
import type { CondaPackage } from "./conda-prefix.ts";
import type { LayerContent } from "./layer-cache.ts";

const LISTED = 5;

/** Names the packages' files that the layers have only under another spelling. */
export function describeCaseLosses(
  packages: readonly CondaPackage[],
  contents: readonly LayerContent[],
): string | undefined {
  const present = new Set(contents.flatMap(({ entries }) => [...entries.keys()].map((name) => `/${name}`)));
  const folded = new Set([...present].map((path) => path.toLowerCase()));
  const lost = packages
    .flatMap(({ files }) => (files ?? []).map((file) => `${PREFIX}/${file}`))
    .filter((path) => !present.has(path) && folded.has(path.toLowerCase()));
  if (lost.length === 0) return undefined;
  const more = lost.length > LISTED ? ` and ${lost.length - LISTED} more` : "";
  return `this machine's disk ignores case, so the image lacks ${lost.slice(0, LISTED).join(", ")}${more}, and files with the same names in another case may be wrong. If tasks need them, post from Linux, or use --image`;
}
