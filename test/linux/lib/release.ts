import { globSync, rmSync } from "node:fs";
import { join } from "node:path";
import { mustRun } from "../../../scripts/lib/run.ts";
import { at } from "../../../scripts/lib/workspace.ts";

function released(pattern) {
  const [file] = globSync(at("release", pattern));
  if (file === undefined) throw new Error("Run `pnpm release:build linux-x64` first.");
  return file;
}

export async function unpackArchive(folder) {
  await mustRun("tar", ["-xzf", released("conun-*-linux-x64.tar.gz"), "-C", folder]);
}

/** Writes conun.deb without compression, which takes minutes to undo under emulation. */
export async function writePackage(folder) {
  const content = join(folder, "content");
  await mustRun("dpkg-deb", ["--raw-extract", released("conun_*_amd64.deb"), content]);
  await mustRun("dpkg-deb", ["-Znone", "--build", content, join(folder, "conun.deb")]);
  rmSync(content, { recursive: true });
}
