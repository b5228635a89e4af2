/** Finds out which names a file system accepts, by trying them. Linux also mounts exFAT disks and Windows shares. */
import { lstat, mkdir, readdir, rm, stat, writeFile } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { rawPath, temporaryBeside } from "@conun/sdk/internal/node";
import {
  decodeName,
  MAX_NAME_BYTES,
  type NameRules,
  NOT_ON_WINDOWS,
  NOT_UNICODE,
  PORTABLE_NAMES,
} from "@conun/vm/internal";
import { writing } from "../../../files.ts";

/** Encrypting file systems take only about 140 bytes. */
const SHORT_NAME_BYTES = 128;

/** Names that these rules allow need no trial. */
export const STRICTEST_NAMES: NameRules = { ...PORTABLE_NAMES, maxBytes: SHORT_NAME_BYTES };

const WINDOWS_SAMPLES = ["a:b", "a\\b", 'a<>"|?*b', "a\n\x01b", "dot.", "space ", "nul"];
/** Errors that say nothing about a name. */
const UNWRITABLE = /^(ENOSPC|EDQUOT|EROFS|EMFILE|ENFILE)$/;

/** By device. */
const known = new Map<number, NameRules>();

/** The rules at a path, which need not exist yet. Throws as {@link writing}. */
export async function nameRulesAt(path: string): Promise<NameRules> {
  if (process.platform === "win32") return PORTABLE_NAMES;
  const folder = resolve(path);
  const found = await stat(folder).catch(() => undefined);
  if (found?.isDirectory() !== true) return nameRulesAt(dirname(folder));
  const rules = known.get(found.dev) ?? (await writing(folder, tryNames(temporaryBeside(join(folder, "trial")))));
  known.set(found.dev, rules);
  return rules;
}

async function tryNames(scratch: string): Promise<NameRules> {
  /** Some file systems take a name, but change it. */
  const keeps = async (name: string): Promise<boolean> => {
    await writeFile(rawPath(join(scratch, name)), "").catch((error: NodeJS.ErrnoException) => {
      if (UNWRITABLE.test(error.code ?? "")) throw error;
    });
    return (await readdir(scratch, "buffer")).map(decodeName).includes(name);
  };
  const confuses = async (name: string, other: string): Promise<boolean> =>
    !(await keeps(name)) || (await lstat(join(scratch, other)).catch(() => undefined)) !== undefined;
  await mkdir(scratch);
  try {
    const forbidden = (await keeps("bytes\udcff")) ? [] : [NOT_UNICODE];
    if ((await Promise.all(WINDOWS_SAMPLES.map(keeps))).includes(false)) forbidden.push(NOT_ON_WINDOWS);
    return {
      forbidden,
      ignoresCase: await confuses("case", "CASE"),
      ignoresNormalization: await confuses("\u00e9", "e\u0301"),
      maxBytes: (await keeps("n".repeat(MAX_NAME_BYTES))) ? MAX_NAME_BYTES : SHORT_NAME_BYTES,
    };
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}
