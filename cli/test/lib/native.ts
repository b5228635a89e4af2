import { writeFiles } from "../../../sdk/src/node/packages/folders.ts";
import { conun, temporaryFolder } from "./cli.ts";

/** Runs `program check` on the first of some files, in a new folder for each test of the suite around the call. */
export function programChecker() {
  const { path, env } = temporaryFolder();
  async function checkWith(variables: Record<string, string>, files: Record<string, string>, ...options: string[]) {
    await writeFiles(path(), Object.entries({ ...files, input: "6\n" }));
    const argv = ["program", "check", path(Object.keys(files)[0]), "--input", path("input"), ...options];
    return conun(argv, { ...env(), ...variables });
  }
  const check = (files: Record<string, string>, ...options: string[]) => checkWith({}, files, ...options);
  return { path, env, check, checkWith };
}
