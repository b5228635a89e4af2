// A conda channel with programs of this machine, so that tests need no other remote channel than conda-forge.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { folderOnce } from "../../../sdk/src/node/packages/folders.ts";
import { type ChannelPackage, writeChannel } from "../../../test/lib/conda-channel.ts";

const output = (file: string, ...args: string[]): string => execFileSync(file, args, { encoding: "utf8" }).trim();
const sha256 = (content: string | Buffer): string => createHash("sha256").update(content).digest("hex");

/** A program with its libraries and loader, because an image has an older glibc. */
function packageOf(program: string): ChannelPackage {
  const name = basename(program);
  const own = `libexec/${name}`;
  const libraries: string[] = output("ldd", program).match(/\/\S+(?= \(0x)/g) ?? [];
  // glibc loads it when a thread exits.
  libraries.push(output("gcc", "-print-file-name=libgcc_s.so.1"));
  const loader = libraries.map((path) => basename(path)).find((file) => file.startsWith("ld-"));
  // BAM headers record the command's name.
  const launcher = `#!/bin/sh\nown="$(dirname "$0")/../${own}"\nexec "$own/${loader}" --argv0 ${name} --library-path "$own" "$own/${name}" "$@"\n`;
  const copies = [program, ...libraries].map((path) => [`${own}/${basename(path)}`, readFileSync(path)]);
  return { name, files: { [`bin/${name}`]: launcher, ...Object.fromEntries(copies) } };
}

/** Returns the channel's folder, which is made once per machine. */
export function hostChannel(names: readonly string[]): Promise<string> {
  const programs = names.map((name) => output("which", name));
  const key = sha256([import.meta.filename, ...programs].map((path) => sha256(readFileSync(path))).join());
  return folderOnce(`tests/channel-${key.slice(0, 16)}`, (folder) => writeChannel(folder, programs.map(packageOf)));
}
