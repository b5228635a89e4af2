import { lstatSync } from "node:fs";
import { join } from "node:path";
import { workerError } from "../../errors.ts";
import { ask } from "../commands.ts";
import { unpackForWindows } from "./unpack-windows.ts";

/** Takes the program out of an archive of a release, into a folder. @returns The executable. */
export async function unpackProgram(
  archive: string,
  folder: string,
  platform: NodeJS.Platform = process.platform,
): Promise<string> {
  if (platform === "win32") return unpackForWindows(archive, folder);
  const { code, err } = await ask(["tar", "-xzf", archive, "-C", folder, "./conun"]);
  const file = join(folder, "conun");
  if (code !== 0 || !lstatSync(file, { throwIfNoEntry: false })?.isFile()) {
    throw workerError("RELEASE_REFUSED", `${archive} holds no program for this system: ${err.trim()}`);
  }
  // Apple's processors run nothing that is not signed, by whomever.
  if (platform === "darwin") await ask(["codesign", "--force", "--sign", "-", file]);
  return file;
}

/** The version that a program says it has, which shows that it runs here. Throws RELEASE_REFUSED. */
export async function versionOf(program: string): Promise<string> {
  const { code, out, err } = await ask([program, "--version"]);
  const version = out.trim();
  if (code === 0 && /^\d+\.\d+\.\d+/.test(version)) return version;
  const said = err.trim() || version;
  throw workerError("RELEASE_REFUSED", `The new program does not run on this machine (exit code ${code}): ${said}`, {
    hint: "Nothing was changed. Check that the archive is for this system.",
  });
}
