import { spawnSync } from "node:child_process";
import { mkdirSync, renameSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { subgraphError } from "../errors.ts";
import { findCompiler } from "../programs.ts";

const SOURCE = fileURLToPath(new URL("loopback.c", import.meta.url));
const CACHE = fileURLToPath(new URL("../../cache", import.meta.url));
const LIBRARY = "conun-loopback.so";

/**
 * Builds the library that has a program listen on the loopback interface only. That takes a moment, so it is done each time.
 *
 * @param program Path of a program that knows `--version`.
 * @param folder Where the library is kept.
 * @returns The environment in which the program loads it.
 * @throws SubgraphError `GRAPH_UNAVAILABLE` if it cannot be built, or the program would run without it.
 */
export function buildFence(program: string, folder = CACHE): Readonly<Record<string, string>> {
  mkdirSync(folder, { recursive: true });
  // Under a name of its own until it is whole: another process may be loading the last one.
  const draft = join(folder, `${LIBRARY}.${process.pid}`);
  const flags = ["-Os", "-shared", "-fPIC", "-nostdlib", "-fno-stack-protector"];
  const built = spawnSync(findCompiler(), [...flags, "-o", draft, SOURCE], { encoding: "utf8" });
  if (built.status !== 0) throw unfenced("does not compile", built.error?.message ?? built.stderr);
  renameSync(draft, join(folder, LIBRARY));
  // A path in LD_PRELOAD must not hold a space.
  const env = { LD_LIBRARY_PATH: folder, LD_PRELOAD: LIBRARY };
  // The loader only warns of a library that it cannot load, and goes on.
  const { stderr } = spawnSync(program, ["--version"], { env, encoding: "utf8" });
  if (stderr.includes(LIBRARY)) throw unfenced(`cannot be loaded from ${folder}`, stderr);
  return env;
}

const unfenced = (what: string, said: string): Error =>
  subgraphError("GRAPH_UNAVAILABLE", `What keeps graph-node on the loopback interface ${what}:\n${said.trim()}`);
