// Tells apart two packages that have the same name and version, such as a private one and a stranger's.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { digestOf } from "../packages/download.ts";

export interface Identity {
  readonly summary: string;
  /** The tags of its wheel. Empty unless pip or a similar tool has installed it: conda and Linux distributions patch files. */
  readonly tags: string;
  /** A digest of its Python files. */
  readonly sources: string;
}

/** @param metadata The `.dist-info` or `.egg-info` of an installed distribution. */
export async function identityOf(metadata: string): Promise<Identity> {
  const read = (name: string): Promise<string> => readFile(join(metadata, name), "utf8").catch(() => "");
  const fields = (await read("METADATA")) || (await read("PKG-INFO")) || (await read(""));
  const isUnpatched = /^(pip|uv|poetry|pdm)\b/i.test(await read("INSTALLER"));
  const tags = isUnpatched ? (await read("WHEEL")).match(/^Tag: \S+/gm) : null;
  // Installers rewrite commands, and put them and data files in different places.
  const files = (await read("RECORD")).match(/^(?!(?:bin|share|etc|include)\/)\w[\w/]*\.py,sha256=[\w-]+/gm);
  return {
    summary: /^Summary: (?!UNKNOWN)(.*)/m.exec(fields)?.[1]?.trim() ?? "",
    tags: [...(tags ?? [])].sort().join(),
    sources: digestOf([...(files ?? [])].sort().join()),
  };
}

/** Builds for different platforms have different files, so only their summaries can be compared, if they have any. */
export const isSamePackage = (a: Identity, b: Identity): boolean =>
  a.tags !== "" && (a.tags === b.tags || a.summary === "") ? a.sources === b.sources : a.summary === b.summary;
