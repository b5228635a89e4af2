// Turns the command line of `pnpm test` into jobs.
import { changedFiles, readUsers, SCANNERS, testsOf, type Users } from "./changed.ts";
import { isInCi } from "./ci.ts";
import { allJobsOf, jobsOf, ON_GETH, type TestJob } from "./jobs.ts";
import { suiteOf, suitesAndFiles, testFiles } from "./suites.ts";
import { TIERS, type Tier } from "./tiers.ts";

export interface Selector {
  /** Suites and files; with `changed`, at most one git revision. */
  readonly names: readonly string[];
  readonly tier?: readonly string[] | undefined;
  readonly changed?: boolean | undefined;
  readonly ci?: boolean | undefined;
  readonly geth?: boolean | undefined;
  readonly apart?: boolean | undefined;
}

export interface Selection {
  readonly jobs: readonly TestJob[];
  /** What the user should know about tests that are not selected. */
  readonly notes: readonly string[];
}

/** The tiers of a named suite, and of `--changed`. */
const LOCAL_TIERS: readonly Tier[] = ["unit", "integration"];

function parseTier(name: string): Tier {
  const tier = TIERS.find((one) => one === name);
  if (tier === undefined) throw new Error(`no tier named "${name}". Tiers: ${TIERS.join(", ")}`);
  return tier;
}

/** Without `tiers`: the affected unit and integration tests, and other tests where a file has none of those. */
export function selectAffected(changed: readonly string[], users: Users, tiers?: readonly Tier[]): Selection {
  if (changed.length === 0) return { jobs: [], notes: ["nothing ran: no file has changed"] };
  const all = testFiles();
  const inTiers = ({ tier }: TestJob): boolean => (tiers ?? LOCAL_TIERS).includes(tier);
  const existing = (files: readonly string[]): string[] => all.filter((file) => files.includes(file));
  const local = new Set(jobsOf(all).flatMap((job) => (inTiers(job) ? job.files : [])));
  // The runner's tests name files of every package as examples.
  const isSpecific = (file: string): boolean => !SCANNERS.includes(file) && !file.startsWith("scripts/test/");
  const reached = changed.map((file) => testsOf([file], users));
  const onlyTests = reached.filter((tests) => !tests.some((file) => local.has(file) && isSpecific(file))).flat();
  const affected = allJobsOf(existing([...new Set(reached.flat()), ...SCANNERS]));
  const jobs = affected.filter((job) => inTiers(job) || (tiers === undefined && onlyTests.includes(job.name)));
  const untested = changed.filter((_, index) => reached[index]?.length === 0);
  const notes = untested.length > 0 ? [`no test reaches ${untested.join(", ")}`] : [];
  const others = affected.length - jobs.length;
  if (others > 0) notes.push(`${others} affected files of other tiers run with \`pnpm test:all --changed\``);
  if (jobs.length === 0) notes.push("nothing ran: no test of this tier is affected");
  return { jobs, notes };
}

/** @throws Error for a name that does not exist, or a selection without tests. */
export async function select({ names, tier, changed, ci, geth, apart }: Selector): Promise<Selection> {
  const tiers = tier?.map(parseTier);
  if (changed) {
    if (names.length > 1) throw new Error("--changed takes one git revision, and no suites or files");
    if (ci || geth || apart) throw new Error("--changed cannot be combined with --ci, --geth or --apart");
    const files = await changedFiles(names[0] ?? "HEAD");
    return selectAffected(files, await readUsers(files), tiers);
  }
  const { suites, files } = suitesAndFiles(geth && names.length === 0 ? ON_GETH : names);
  const isAll = suites.length + files.length === 0;
  const wanted = tiers ?? (ci ? TIERS : isAll ? ["unit"] : LOCAL_TIERS);
  const candidates = isAll || suites.length > 0 ? testFiles() : [];
  const inSuites = allJobsOf(candidates.filter((file) => isAll || suites.includes(suiteOf(file)))).filter((job) =>
    wanted.includes(job.tier),
  );
  const mode = geth ? "geth" : apart ? "namespaces" : undefined;
  const usual = inSuites.flatMap((job) => (job.mode === "geth" ? [] : job.files));
  const onGeth = inSuites.filter((job) => job.mode === "geth" && mode === undefined);
  const named = [...jobsOf([...new Set([...files, ...usual])], mode), ...onGeth];
  const jobs = ci ? named.filter(isInCi) : named;
  if (jobs.length === 0 && named.length > 0) throw new Error("CI runs none of these files: leave out --ci");
  if (jobs.length === 0)
    throw new Error(`${names.join(", ")} has no ${wanted.join(" or ")} tests: try \`pnpm test:all\``);
  return { jobs, notes: [] };
}
