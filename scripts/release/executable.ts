import { chmodSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname } from "node:path";
import { unsign } from "macho-unsign";
import { mustRun } from "../lib/run.ts";
import { at, bin } from "../lib/workspace.ts";
import { preparedForWindows } from "./windows-program.ts";

/** Node looks for this mark to see whether it is more than Node. */
const FUSE = "NODE_SEA_FUSE_fce680ab2cc467b6e072b8b5df1996b2";

/** The files that an executable is made of. */
export interface Ingredients {
  /** Our code, as one script. */
  readonly script: string;
  /** Node for the platform on which it will run. */
  readonly node: string;
  /** The local chain for that platform. */
  readonly anvil: string;
  /** The addon through which the worker calls Windows. */
  readonly koffi?: string;
}

/** The platform on which this runs, by the name that releases have for it. */
export const HOST = `${process.platform === "win32" ? "win" : process.platform}-${process.arch}`;

/** Writes a single executable: `conun`, which is `conun-worker` too where it is called so. */
export async function makeExecutable(file: string, platform: string, from: Ingredients): Promise<void> {
  const { script, node, anvil, koffi } = from;
  const blob = `${file}.blob`;
  const config = {
    // The executable keeps this name: it must not say in which folder it was made.
    main: basename(script),
    output: blob,
    disableExperimentalSEAWarning: true,
    // Our code is compiled already where the Node that runs here is the one that will run it: it starts sooner.
    useCodeCache: platform === HOST,
    // The processes that run programs need flags of their own, and nobody's `NODE_OPTIONS`.
    execArgvExtension: "cli",
    assets: {
      anvil,
      ...(koffi === undefined ? {} : { "koffi.node": koffi }),
      "raytrace.wasm": at("examples", "raytrace", "raytrace.wasm"),
      "app.tar.gz": at("app", "app.tar.gz"),
      "primes.wasm": at("examples", "primes", "primes.wasm"),
      "engines/python.wasm": at("sdk", "engines", "python.wasm"),
    },
  };
  writeFileSync(`${file}.json`, JSON.stringify(config));
  // Compiled code is the same each time only if the engine draws the same numbers.
  await mustRun(process.execPath, ["--random-seed=1", "--experimental-sea-config", `${file}.json`], {
    cwd: dirname(script),
  });
  const program = platform.startsWith("win") ? preparedForWindows(readFileSync(node)) : readFileSync(node);
  const apple = platform.startsWith("darwin");
  // A signature would be wrong afterwards, and in the way of another one.
  const unsigned = apple ? unsign(program) : null;
  writeFileSync(file, unsigned === null ? program : new Uint8Array(unsigned));
  chmodSync(file, 0o755);
  const segment = apple ? ["--macho-segment-name", "NODE_SEA"] : [];
  await mustRun(bin("postject"), [file, "NODE_SEA_BLOB", blob, "--sentinel-fuse", FUSE, ...segment]);
  for (const rest of [blob, `${file}.json`]) rmSync(rest);
}
