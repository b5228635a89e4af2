import { globSync } from "node:fs";
import { run } from "../lib/run.ts";
import { at, bin, ROOT } from "../lib/workspace.ts";
import { coreProblems } from "./core.ts";
import { cycleProblems } from "./cycles.ts";
import { layerProblems } from "./layers.ts";
import { allManifestProblems, exampleProblems, importProblems, versionProblems } from "./packages.ts";
import { remembered, type Step } from "./remembered.ts";

/** TypeChain names some of its folders after Solidity files. */
const solidity = (pattern: string): string[] =>
  globSync(pattern, {
    cwd: ROOT,
    exclude: (path) => /node_modules|contracts.dist|contracts.src.generated/.test(path),
  }).sort();

async function tool(name: string, args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await run(bin(name), args);
  return code === 0 ? "" : stdout + stderr || `${name} ended with exit ${code}`;
}

const biome: Step = {
  name: "biome",
  check: (fix) => tool("biome", ["check", "--error-on-warnings", "--max-diagnostics=200", ...(fix ? ["--write"] : [])]),
};

const prettier: Step = {
  name: "prettier",
  async check(fix) {
    const files = [...solidity("contracts/**/*.sol"), ...solidity("test/**/*.sol")];
    return files.length === 0 ? "" : tool("prettier", [fix ? "--write" : "--check", "--log-level=warn", ...files]);
  },
};

async function solhint(config: string, files: readonly string[]): Promise<string> {
  return files.length === 0 ? "" : tool("solhint", ["--noPoster", "--max-warnings=0", "-c", at(config), ...files]);
}

const contracts: Step = {
  name: "solhint",
  check: async () =>
    (await solhint(".solhint.json", solidity("contracts/**/*.sol"))) +
    (await solhint("test/solidity/.solhint.json", solidity("test/**/*.sol"))),
};

const packages: Step = {
  name: "packages",
  check: async () =>
    [...importProblems(), ...exampleProblems(), ...allManifestProblems(), ...versionProblems()].join("\n"),
};

const layers: Step = {
  name: "layers",
  check: async () => [...coreProblems(), ...layerProblems(), ...cycleProblems()].join("\n"),
};

const unused: Step = { name: "knip", check: () => tool("knip", ["--no-progress", "--no-config-hints"]) };

/** What decides the checks of the Solidity, which take two thirds of the time: the sources, the settings and the tools. */
const solidityInputs = (): string[] => [
  ...solidity("contracts/**/*.sol"),
  ...solidity("test/**/*.sol"),
  ...globSync("{.,contracts,test,test/solidity}/.{editorconfig,gitignore,prettier*,solhint*}", { cwd: ROOT }).sort(),
  "pnpm-lock.yaml",
  "scripts/lint/steps.ts",
];

export const STEPS: readonly Step[] = [
  biome,
  remembered(prettier, solidityInputs),
  remembered(contracts, solidityInputs),
  packages,
  layers,
  unused,
];
