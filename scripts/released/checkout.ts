import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { mustRun } from "../lib/run.ts";

/** The short name of a commit, which is also that of its record in `test/released`. */
export const nameOfCommit = async (commit: string): Promise<string> =>
  (await mustRun("git", ["rev-parse", "--verify", "--short=8", `${commit}^{commit}`])).trim();

/** Unpacks a commit into a folder, installs its dependencies, and builds its contracts and app. */
export async function buildCheckout(commit: string, folder: string): Promise<void> {
  const archive = join(folder, "commit.tar");
  await mustRun("git", ["archive", "--format=tar", "-o", archive, commit]);
  await mustRun("tar", ["-xf", archive, "-C", folder]);
  rmSync(archive);
  for (const command of [["install", "--frozen-lockfile"], ["build:contracts"], ["build:app"]]) {
    await mustRun("npx", ["-y", "pnpm@12", ...command], { cwd: folder });
  }
}

/** Runs `action` on a temporary checkout of a commit. */
export async function withCheckout<T>(commit: string, action: (root: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), "conun-commit-"));
  try {
    await buildCheckout(commit, folder);
    return await action(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** A module of a checkout, by its path there; `T` is the same module of this one. */
export const load = <T>(root: string, path: string): Promise<T> => import(join(root, path)) as Promise<T>;
