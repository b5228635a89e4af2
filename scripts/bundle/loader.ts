// Becomes cache/NAME.cjs, and runs the bundle cache/NAME.js with a V8 code cache. Node's own cache is made before a script
// runs, so it holds none of a bundle's modules, which are functions. This one gains what each command calls in its first run.
import { readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { cachedDataVersionTag, deserialize, serialize } from "node:v8";
import { Script } from "node:vm";
import { crc32 } from "node:zlib";

/** A long command saves after this time: it may be killed later, and V8 drops code that is no longer called. */
const SAVE_AFTER_MS = 15_000;

interface CodeCache {
  /** Of the source and the data. V8 checks only the source's length. */
  readonly checksum: number;
  readonly commands: readonly string[];
  readonly data: Buffer;
}

const bundle = __filename.replace(/\.cjs$/, ".js");
/** Stands for V8's version and flags. */
const tag = cachedDataVersionTag();
const command = /^([a-z]+ ){0,2}/.exec(`${process.argv.slice(2, 4).join(" ")} `)?.[0] ?? "";
/** Each group of commands has a cache of its own, because V8 loads all of a cache at the start. */
const cacheFile = `${bundle}.${tag}.${command.split(" ")[0]}.code`;

function readCache(sourceChecksum: number): CodeCache | undefined {
  try {
    const cache = deserialize(readFileSync(cacheFile)) as CodeCache;
    return cache.checksum === crc32(cache.data, sourceChecksum) ? cache : undefined;
  } catch {
    return undefined;
  }
}

function saveCache(script: Script, sourceChecksum: number): void {
  if (cachedDataVersionTag() !== tag) return;
  const saved = script.cachedDataRejected ? undefined : readCache(sourceChecksum);
  const own = script.createCachedData();
  const data = saved !== undefined && saved.data.length > own.length ? saved.data : own;
  const commands = [...(saved?.commands ?? []), command];
  const cache: CodeCache = { checksum: crc32(data, sourceChecksum), commands, data };
  const unfinished = `${cacheFile}.${process.pid}`;
  try {
    writeFileSync(unfinished, serialize(cache));
    renameSync(unfinished, cacheFile);
  } catch {
    // The command also works without a cache, as on a full disk.
    rmSync(unfinished, { force: true });
  }
}

function compile(): Script {
  const source = readFileSync(bundle);
  const checksum = crc32(source);
  const cache = readCache(checksum);
  const script = new Script(source.toString("latin1"), { filename: bundle, cachedData: cache?.data });
  if (cache?.commands.includes(command) && !script.cachedDataRejected) return script;
  const save = (): void => {
    process.off("exit", save);
    saveCache(script, checksum);
  };
  process.on("exit", save);
  setTimeout(save, SAVE_AFTER_MS).unref();
  return script;
}

compile().runInThisContext()(createRequire(bundle), { exports: {} }, __filename, __dirname);
