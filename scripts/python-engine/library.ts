import { unzipSync, zipSync } from "fflate";
import { SCIENCE } from "../../sdk/src/scripts/engines.ts";

/** What the numpy engine's archive holds besides the standard library and the packages that scripts import. */
const DEPENDENCIES =
  `contourpy et_xmlfile host interface_meta isympy kiwisolver reportlab_mods reportlab_settings soupsieve tlz
  tzdata webencodings`.split(/\s+/);
const FOREIGN = new Set([...SCIENCE.packages, ...DEPENDENCIES]);
/** A large profiler that attaches to other processes. */
const SAMPLER = "profiling/sampling/";

function isStandard(path: string): boolean {
  const top = path.replace(/\/.*|\.pyc$/, "");
  return !FOREIGN.has(top) && !top.endsWith(".dist-info") && !path.startsWith(SAMPLER);
}

/** The standard library out of the numpy engine's archive. */
export function standardLibrary(archive: Uint8Array): Uint8Array {
  const files = unzipSync(archive, { filter: ({ name }) => isStandard(name) });
  // A zip archive holds local time, so this date gives the same bytes in every time zone.
  return zipSync(files, { level: 9, mtime: new Date(2000, 0, 1) });
}
