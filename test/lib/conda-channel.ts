// A conda channel in a local folder. Tests that use it need bzip2 and micromamba.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { packLayer } from "../../sdk/src/node/images/layers.ts";

export interface ChannelPackage {
  readonly name: string;
  readonly version?: string;
  readonly depends?: readonly string[];
  /** By their paths in the environment. Programs and scripts with `#!` are executable. */
  readonly files: Readonly<Record<string, string | Uint8Array>>;
}

/** Writes the packages and their index, which replaces an earlier one. */
export async function writeChannel(folder: string, packages: readonly ChannelPackage[]): Promise<void> {
  mkdirSync(join(folder, "noarch"), { recursive: true });
  const listed: Record<string, object> = {};
  for (const { name, version = "1.0", depends = [], files } of packages) {
    const index = { name, version, depends, build: "0", build_number: 0, subdir: "noarch", noarch: "generic" };
    const all = { ...files, "info/index.json": JSON.stringify(index), "info/files": Object.keys(files).join("\n") };
    const entries = new Map(Object.entries(all).map(([path, content]) => [path, { bytes: Buffer.from(content) }]));
    const archive = execFileSync("bzip2", ["-1"], { input: await buffer(packLayer(entries)), maxBuffer: 2 ** 30 });
    const file = `${name}-${version}-0.tar.bz2`;
    writeFileSync(join(folder, "noarch", file), archive);
    listed[file] = { ...index, size: archive.length, sha256: createHash("sha256").update(archive).digest("hex") };
  }
  writeFileSync(
    join(folder, "noarch", "repodata.json"),
    JSON.stringify({ info: { subdir: "noarch" }, packages: listed }),
  );
}
