// Builds the release downloads in `release/`: `pnpm release:build [PLATFORM ...]`, all of them by default. If
// `CONUN_RELEASE_KEY` names a PEM file with an ed25519 key, the list of digests is signed.
import { cpSync, linkSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { SHIPPED_FOLDER } from "../../network-node/src/engines/find.ts";
import { main } from "../lib/main.ts";
import { at } from "../lib/workspace.ts";
import { prepareApp } from "../prepare.ts";
import { archive, releaseTime } from "./archive.ts";
import { type Bundle, bundle } from "./bundle.ts";
import { type About, makePackage } from "./debian.ts";
import { buildEngines, SOURCE_ARCHIVE } from "./engines.ts";
import { makeExecutable } from "./executable.ts";
import { writeLauncher } from "./launchers.ts";
import { licencesOf } from "./licences.ts";
import { fetchParts, type Parts } from "./packages.ts";
import { PLATFORMS, type Platform } from "./platforms.ts";
import { writeSums } from "./sums.ts";
import { zipForWindows } from "./zip.ts";

const RELEASE = at("release");
const WORK = at("cache", "release", "work");
const ABOUT: About = JSON.parse(readFileSync(at("package.json"), "utf8"));

const say = (line: string): boolean => process.stdout.write(`${line}\n`);

function chosen(names: readonly string[]): readonly Platform[] {
  const known = PLATFORMS.map(({ name }) => name as string);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) throw new Error(`There is no platform ${unknown}. Platforms: ${known.join(", ")}`);
  return names.length === 0 ? PLATFORMS : PLATFORMS.filter(({ name }) => names.includes(name));
}

/** Makes a folder with both commands, the launcher and the licences. */
async function makeFolder(folder: string, { name, licensed, ...programs }: Parts, code: Bundle): Promise<void> {
  mkdirSync(folder);
  const windows = name.startsWith("win");
  const [conun, worker] = windows ? ["conun.exe", "conun-worker.exe"] : ["conun", "conun-worker"];
  await makeExecutable(join(folder, conun), name, { script: code.file, ...programs });
  // Both names are one file. Whoever unpacks on Windows may not make symbolic links.
  if (windows) linkSync(join(folder, conun), join(folder, worker));
  else symlinkSync(conun, join(folder, worker));
  writeLauncher(folder, name);
  cpSync(at("LICENSE"), join(folder, "LICENSE"));
  const python = readFileSync(at("sdk", "engines", "LICENSES.txt"), "utf8");
  writeFileSync(join(folder, "LICENSES-OTHERS"), `${licencesOf(code.inputs, licensed)}\n${python}`);
}

/** Packs a platform's folder in each way in which people get it. */
async function pack(folder: string, name: Platform["name"], time: string): Promise<void> {
  const packing = [archive(folder, join(RELEASE, `conun-${ABOUT.version}-${name}.tar.gz`), time)];
  if (name === "linux-x64") {
    packing.push(makePackage(folder, join(RELEASE, `conun_${ABOUT.version}_amd64.deb`), ABOUT, time));
    cpSync(at("scripts", "release", "Containerfile"), join(RELEASE, "Containerfile"));
  }
  if (name === "win-x64") zipForWindows(folder, join(RELEASE, `conun-${ABOUT.version}-${name}.zip`), time);
  await Promise.all(packing);
}

await main(async () => {
  const platforms = chosen(process.argv.slice(2));
  const { CONUN_RELEASE_KEY: keyFile } = process.env;
  const key = keyFile === undefined ? undefined : readFileSync(keyFile, "utf8");
  const [time, all] = await Promise.all([
    releaseTime(),
    Promise.all(platforms.map((platform) => fetchParts(platform, say))),
    prepareApp(),
  ]);
  const engines = platforms.some(({ name }) => name === "linux-x64") ? await buildEngines(say) : undefined;
  for (const folder of [RELEASE, WORK]) {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
  }
  const code = await bundle(join(WORK, "conun.js"));
  // One after the other: each takes almost 2 GB of memory.
  for (const parts of all) {
    say(`Making the executable for ${parts.name}...`);
    await makeFolder(join(WORK, parts.name), parts, code);
  }
  if (engines !== undefined) {
    cpSync(join(engines, SHIPPED_FOLDER), join(WORK, "linux-x64", SHIPPED_FOLDER), { recursive: true });
    cpSync(join(engines, SOURCE_ARCHIVE), join(RELEASE, SOURCE_ARCHIVE));
  }
  say("Packing...");
  await Promise.all(all.map(({ name }) => pack(join(WORK, name), name, time)));
  rmSync(WORK, { recursive: true });
  writeSums(RELEASE, key);
  say(`release/ is complete: ${readdirSync(RELEASE).join(", ")}`);
});
