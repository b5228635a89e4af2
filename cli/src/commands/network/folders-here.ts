import { readdir, readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { findFolders, type MemberFolder, openFolder } from "@conun/network-node/internal";
import { sameAddress } from "@conun/sdk";
import type { ClientDeployment } from "@conun/sdk/internal";
import { foldersFile } from "./known.ts";

async function pathsIn(file: string): Promise<string[]> {
  const list: unknown = await readFile(file, "utf8")
    .then(JSON.parse)
    .catch(() => []);
  return Array.isArray(list) ? list.map(String) : [];
}

/** The validators in the current folder or below, then those that `network start` has run. */
export async function allFoldersHere(): Promise<MemberFolder[]> {
  const lists = dirname(foldersFile("any"));
  const names = await readdir(lists).catch(() => []);
  const started = await Promise.all(names.map((name) => pathsIn(join(lists, name))));
  const paths = [...(await findFolders(".")), ...started.flat()];
  // What is gone by now, or another user's, is no validator of ours.
  const opened = await Promise.all(paths.map((path) => openFolder(path).catch(() => undefined)));
  return [...new Map(opened.filter((folder) => folder !== undefined).map((folder) => [folder.path, folder])).values()];
}

/** Those of one network. */
export async function foldersHere({ deployment }: { readonly deployment: ClientDeployment }): Promise<MemberFolder[]> {
  return (await allFoldersHere()).filter(({ genesis }) => sameAddress(genesis.deployment.token, deployment.token));
}
