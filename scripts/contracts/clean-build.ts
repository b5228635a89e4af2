import { rmSync } from "node:fs";
import { join } from "node:path";
import { createHardhatRuntimeEnvironment } from "hardhat/hre";
import config from "../../hardhat.config.ts";
import packedCode from "../hardhat/packed-code.ts";
import { ROOT } from "../lib/workspace.ts";

const FOLDER = "cache/pack";

/** Compiles all contracts without the pack or any cache, apart from other builds. Returns the artifacts folder. */
export async function cleanBuild(root: string = ROOT): Promise<string> {
  rmSync(join(root, FOLDER), { recursive: true, force: true });
  const paths = { ...config.paths, artifacts: `${FOLDER}/artifacts`, cache: FOLDER };
  const plugins = (config.plugins ?? []).filter(({ id }) => id !== packedCode.id);
  const hre = await createHardhatRuntimeEnvironment({ ...config, paths, plugins }, { coverage: false }, root);
  await hre.tasks.getTask("build").run({ noTests: true });
  return paths.artifacts;
}
