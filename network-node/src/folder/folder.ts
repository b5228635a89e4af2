import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { requirePrivate, writePrivate } from "@conun/sdk/internal/node";
import type { z } from "zod";
import { networkError } from "../errors.ts";
import { withPin } from "../tls/key.ts";
import { composeText } from "./compose.ts";
import { type Genesis, genesisSchema } from "./genesis.ts";
import { type Keys, keysSchema } from "./keys.ts";
import { readSettings, type Settings, settingsText } from "./settings.ts";

/** All that a member is. What is under `data` it can get again from the others, if there are any. */
export interface MemberFolder {
  readonly path: string;
  readonly settings: Settings;
  readonly keys: Keys;
  readonly genesis: Genesis;
}

const [SETTINGS, KEYS, GENESIS] = ["member.toml", "keys.json", "genesis.json"];

/** Path of something that a member keeps while it runs. */
export const dataPath = ({ path }: Pick<MemberFolder, "path">, ...parts: readonly string[]): string =>
  join(path, "data", ...parts);

export const genesisPath = ({ path }: Pick<MemberFolder, "path">): string => join(path, GENESIS);

const json = (value: unknown): string => `${JSON.stringify(value, undefined, 2)}\n`;

export const writeKeys = ({ path, keys }: Pick<MemberFolder, "path" | "keys">, replace: boolean): Promise<void> =>
  writePrivate(join(path, KEYS), json(keys), replace);

export async function writeFolder({ path, settings, keys, genesis }: MemberFolder): Promise<void> {
  await mkdir(path, { recursive: true, mode: 0o700 });
  await writeKeys({ path, keys }, false);
  await writeFile(join(path, GENESIS), json(genesis));
  await writeFile(join(path, SETTINGS), settingsText(settings));
  await writeFile(join(path, "compose.yaml"), composeText(settings, genesis));
}

/** @throws NetworkError `MEMBER_FOLDER_INVALID`; ConunError `KEYSTORE_EXPOSED`. */
export async function openFolder(path: string): Promise<MemberFolder> {
  const settings = readSettings(join(path, SETTINGS));
  const keys = await readJson(join(path, KEYS), keysSchema);
  await requirePrivate(join(path, KEYS));
  const genesis = await readJson(join(path, GENESIS), genesisSchema);
  return { path: resolve(path), settings: withPin(settings, keys), keys, genesis };
}

/** The member whose folder this is, else those whose folders are in it, else those of the networks in it. */
export async function findFolders(path: string, depth = 2): Promise<string[]> {
  if (existsSync(join(path, SETTINGS))) return [path];
  if (depth === 0) return [];
  const entries = await readdir(path, { withFileTypes: true }).catch(() => []);
  const inside = entries.filter((entry) => entry.isDirectory()).map(({ name }) => join(path, name));
  return (await Promise.all(inside.sort().map((folder) => findFolders(folder, depth - 1)))).flat();
}

async function readJson<T>(path: string, schema: z.ZodType<T>): Promise<T> {
  try {
    return schema.parse(JSON.parse(await readFile(path, "utf8")));
  } catch (cause) {
    throw networkError("MEMBER_FOLDER_INVALID", `${path} is ${existsSync(path) ? "damaged" : "missing"}.`, { cause });
  }
}
