// Derives sdk/engines from the numpy engine's wheel: `pnpm build:python`. With --check it compares instead of writing.
import { createHash } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { scienceFiles, scienceFolder } from "../../sdk/src/node/scripts/science.ts";
import { ENGINES } from "../../sdk/src/scripts/engines.ts";
import { LIBRARY_PATH } from "../../vm/src/pack/python/small-engine.ts";
import { at } from "../lib/workspace.ts";
import { derivedEngine } from "./derive.ts";

/** The parts of the numpy engine that the small one contains. */
const LICENSED = ["cpython", "bzip2", "llvm-runtimes", "sqlite", "wasi-libc", "xz", "zlib"];

const following = { onNotice: (text: string) => void process.stderr.write(`${text}\n`) };
const { module, library } = await scienceFiles(following);
const engine = await derivedEngine(await module(), library.get(LIBRARY_PATH) as Uint8Array);
const digest = createHash("sha256").update(engine).digest("hex");
if (!process.argv.includes("--check")) {
  const folder = join(await scienceFolder(following), "LICENSES");
  const texts = await Promise.all(LICENSED.map((name) => readFile(join(folder, `${name}.txt`), "utf8")));
  await writeFile(at("sdk", ENGINES.python.file), engine);
  await writeFile(at("sdk", "engines", "LICENSES.txt"), texts.join("\n").replaceAll("\r", ""));
}
if (digest !== ENGINES.python.sha256) {
  process.stderr.write(`The derived engine has the SHA-256 ${digest}, but ENGINES.python names another.\n`);
  process.exitCode = 1;
}
