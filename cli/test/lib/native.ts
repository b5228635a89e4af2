import { writeFiles } from "../../../sdk/src/node/packages/folders.ts";
import { conun, temporaryFolder } from "./cli.ts";

/** Runs `program check` on the first of some files, in a new folder for each test of the suite around the call. */
export function programChecker() {
  const { path, env } = temporaryFolder();
  async function check(files: Record<string, string>, ...options: string[]) {
    await writeFiles(path(), Object.entries({ ...files, input: "6\n" }));
    return conun(["program", "check", path(Object.keys(files)[0]), "--input", path("input"), ...options], env());
  }
  return { path, env, check };
}
