import { mustRun, run } from "../lib/run.ts";
import { ROOT } from "../lib/workspace.ts";

const abbreviate = (commit: string): string => commit.slice(0, 8);

/**
 * The abbreviated hash of a revision.
 * @throws Error if it names no commit.
 */
export async function resolveCommit(ref: string, cwd = ROOT): Promise<string> {
  const { code, stdout } = await run("git", ["rev-parse", "--verify", "--end-of-options", `${ref}^{commit}`], { cwd });
  if (code !== 0) throw new Error(`"${ref}" is not a commit of this repository`);
  return abbreviate(stdout);
}

/** The abbreviated hashes that `git rev-list` prints for these arguments, oldest first. */
async function listCommits(args: readonly string[], cwd: string): Promise<string[]> {
  const hashes = await mustRun("git", ["rev-list", "--date-order", "--reverse", ...args, "--"], { cwd });
  return hashes.split("\n").filter(Boolean).map(abbreviate);
}

export interface History {
  /** The commits of the current branch, oldest first. */
  readonly all: readonly string[];
  /** A given commit, and those of the current branch that contain it. */
  readonly since: ReadonlySet<string>;
}

export async function readHistory(ref: string, cwd = ROOT): Promise<History> {
  const commit = await resolveCommit(ref, cwd);
  const later = await listCommits(["--ancestry-path", `${commit}..HEAD`], cwd);
  return { all: await listCommits(["HEAD"], cwd), since: new Set([commit, ...later]) };
}
