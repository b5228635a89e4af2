// geth and CometBFT for validators on Linux x64, with their licences and geth's corresponding source.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ENGINES, type EngineName, problemOf, SHIPPED_FOLDER } from "../../network-node/src/engines/find.ts";
import { typed } from "../../worker-node/src/installation/commands.ts";
import { mustRun } from "../lib/run.ts";
import { at } from "../lib/workspace.ts";
import { archive } from "./archive.ts";
import { BUILD_FLAGS, BUILD_VARIABLES, findGo, type Go, type GoModule, modulesOf } from "./go.ts";
import { goLicencesOf } from "./licences.ts";
import { writeSums } from "./sums.ts";

const SOURCE = `geth-${ENGINES.geth.version}-source`;
export const SOURCE_ARCHIVE = `${SOURCE}.tar.gz`;

const SETTINGS = Object.entries(BUILD_VARIABLES).map((pair) => pair.join("="));
const NOTICE = `geth ${ENGINES.geth.version} and CometBFT ${ENGINES.cometbft.version} are separate programs that a CONUN validator starts.
They are built from their published sources, without changes. The source of each module that is linked
into them is also available with \`go mod download MODULE@VERSION\`.

geth is under the GNU General Public License, version 3 or later. Its corresponding source is
${SOURCE_ARCHIVE}, which is part of the same release: pass it on with the program.
To build geth, run this in the unpacked source:

    ${typed(["env", ...SETTINGS, "go", "build", ...BUILD_FLAGS, "./cmd/geth"])}
`;

/** The folder with {@link SHIPPED_FOLDER} and {@link SOURCE_ARCHIVE}. It is built once, and kept in `cache/`. */
export async function buildEngines(say: (line: string) => void): Promise<string> {
  const recipe = ["engines", "go", "licences"].map((name) => readFileSync(at("scripts", "release", `${name}.ts`)));
  const digest = createHash("sha256").update(NOTICE).update(Buffer.concat(recipe)).digest("hex");
  const folder = at("cache", "release", `engines-${digest.slice(0, 16)}`);
  if (existsSync(folder)) return folder;
  const scratch = `${folder}.${process.pid}`;
  try {
    await writeEngines(await findGo(say), scratch, say);
    renameSync(scratch, folder);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
  return folder;
}

async function writeEngines(go: Go, folder: string, say: (line: string) => void): Promise<void> {
  const programs = join(folder, SHIPPED_FOLDER);
  mkdirSync(programs, { recursive: true });
  const build = async (name: EngineName): Promise<[GoModule, ...GoModule[]]> => {
    const { module, version } = ENGINES[name];
    say(`Building ${name} ${version}; this takes several minutes, once...`);
    await go(["install", ...BUILD_FLAGS, `${module}@v${version}`], { env: { GOBIN: programs } });
    const problem = await problemOf(name, join(programs, name));
    if (problem !== undefined) throw new Error(problem);
    return modulesOf(go, join(programs, name));
  };
  const geth = await build("geth");
  const cometbft = await build("cometbft");
  writeFileSync(join(programs, "LICENSES"), NOTICE + goLicencesOf([...geth, ...cometbft]));
  writeSums(programs);
  await packSource(go, geth[0], folder);
}

/** With the modules that geth imports, so that it builds without a network. */
async function packSource(go: Go, geth: GoModule, folder: string): Promise<void> {
  const root = join(folder, "source");
  const source = join(root, SOURCE);
  mkdirSync(root);
  // Go's copy is read-only, folders included.
  await mustRun("cp", ["--recursive", "--no-preserve=mode", geth.Dir, source]);
  await go(["mod", "vendor"], { cwd: source });
  writeFileSync(join(source, "README.conun"), NOTICE);
  await archive(root, join(folder, SOURCE_ARCHIVE), "1");
  rmSync(root, { recursive: true });
}
