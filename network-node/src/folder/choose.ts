import { basename, relative } from "node:path";
import { readLogin } from "@conun/sdk/internal/node";
import { networkError } from "../errors.ts";
import { findFolders, type MemberFolder, openFolder } from "./folder.ts";

/**
 * The members that a command may be about: those at a path, else those of this name below the current folder.
 *
 * @param wanted A folder, or the name of one; if left out, the current folder, or else that of the administrator's login.
 * @throws NetworkError `MEMBER_FOLDER_INVALID` if there is none.
 */
export async function foldersNamed(wanted?: string): Promise<[string, ...string[]]> {
  let there = await findFolders(wanted ?? ".");
  const administered = there.length === 0 && wanted === undefined ? readLogin()?.folder : undefined;
  if (administered !== undefined) there = await findFolders(administered, 0);
  const [first, ...more] = there.length > 0 ? there : (await findFolders(".")).filter((at) => basename(at) === wanted);
  if (first !== undefined) return [first, ...more];
  const message =
    wanted === undefined ? "This is not a validator folder." : `There is no validator folder "${wanted}".`;
  throw networkError("MEMBER_FOLDER_INVALID", message, {
    hint: "Go into your validator's folder, or give --member FOLDER.",
  });
}

/** Opens the one member that a command is about. Throws as {@link foldersNamed} does, also if there are several. */
export async function chooseFolder(wanted?: string): Promise<MemberFolder> {
  const paths = await foldersNamed(wanted);
  if (paths.length === 1) return openFolder(paths[0]);
  const hint = `Name one (votes and backups by --member): ${paths.map((path) => relative(".", path)).join(", ")}.`;
  throw networkError("MEMBER_FOLDER_INVALID", `There are ${paths.length} validators here.`, { hint });
}
