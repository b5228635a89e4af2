import { readFile, stat } from "node:fs/promises";
import { SAME_CLOCK } from "./warnings.ts";

/** The compiler warns about C and C++. */
const SOURCE = /\.(py|[cm]?[jt]s|rb)$/i;
const MAX_BYTES = 2 ** 20;
const COMMENT = /^\s*(#|\/\/|\/?\*)/;
/** Where a line makes or seeds a generator, or sets a variable that is called a seed. */
const SEEDING = /\b(srand|\w*seed\w*|default_rng|Random(State|\.new)?)\s*[(=]/i;
const CLOCK = /\b(time(_ns)?|clock|getpid|perf_counter(_ns)?|monotonic|now)\s*\(|\bTime\.now\b|\b[pP]rocess\.pid\b/;

/** That a script seeds a generator from the clock or the process id, as replicates on a cluster often do. */
export async function describeClockSeed(path: string): Promise<string | undefined> {
  const found = SOURCE.test(path) ? await stat(path).catch(() => undefined) : undefined;
  if (found?.isFile() !== true || found.size > MAX_BYTES) return undefined;
  const at = (await readFile(path, "utf8")).split("\n").findIndex((whole) => {
    const line = whole.slice(0, 300);
    const seeding = COMMENT.test(line) ? null : SEEDING.exec(line);
    return seeding !== null && CLOCK.test(line.slice(seeding.index).split(";")[0] ?? "");
  });
  return at < 0 ? undefined : `${path}, line ${at + 1}, may give every task the same random numbers: ${SAME_CLOCK}`;
}
