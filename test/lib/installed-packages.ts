import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { expect } from "chai";
import { isInternal } from "../../scripts/lib/internal.ts";
import { pack } from "../../scripts/lib/pack.ts";
import { run } from "../../scripts/lib/run.ts";
import { at, PACKAGES } from "../../scripts/lib/workspace.ts";
import { type Program, startCommand } from "./process.ts";
import { userPath } from "./user-path.ts";

const { devDependencies } = JSON.parse(readFileSync(at("package.json"), "utf8")) as {
  devDependencies: Record<string, string>;
};
/** What a project with contracts and types has besides, in the versions that are used here. */
const TOOLS = ["hardhat", "@nomicfoundation/hardhat-ethers", "solc", "typescript", "@types/node"].map(
  (name) => `${name}@${devDependencies[name]}`,
);
const TEST_RUNNER = "@nomicfoundation/hardhat-node-test-runner@3.1.0";
const SDK_PACKAGES = ["contracts", "vm", "sdk"] as const;
/** The newest of the major version before ours. */
const TYPESCRIPT_5 = "typescript5@npm:typescript@5.9.3";

/** The SDK's entries that are code, including the internal ones. */
export const SDK_ENTRIES = Object.keys(JSON.parse(readFileSync(at("sdk/package.json"), "utf8")).exports)
  .filter((path) => !/\.(json|wasm)$/.test(path))
  .map((path) => `@conun/sdk${path.slice(1)}`);

/** Uses every public entry of the SDK, and shows that its types are more than `any`. */
export const EVERY_ENTRY = `
${SDK_ENTRIES.filter((entry) => !isInternal(entry))
  .map((entry, n) => `export * as entry${n} from "${entry}";`)
  .join("\n")}
import type { JobMarket } from "@conun/contracts";
import { con, createClient } from "@conun/sdk";
import { Wallet } from "ethers";

export const client = createClient({ rpc: "http://127.0.0.1:8545", signer: Wallet.createRandom() });
export const addressOf = (market: JobMarket): Promise<string> => market.getAddress();
// @ts-expect-error
export const amount: string = con("1");
`;

/**
 * Installs the built packages with npm outside of the checkout, for the suite around the call.
 *
 * @param installs `project` has all packages and Hardhat; `dapp`, beside it, has only the SDK.
 */
export function installedPackages(...installs: ("project" | "dapp")[]) {
  let home: string;
  let project: string;
  const running: Program[] = [];
  const tarballs = new Map<string, string>();

  const places = () => ({ CONUN_CONFIG_DIR: join(home, "config"), CONUN_DATA_DIR: join(home, "data") });
  const onUsersNode = () => ({ ...places(), PATH: userPath });
  const onOurNode = () => ({ ...places(), PATH: `${dirname(process.execPath)}${delimiter}${userPath}` });
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(project, path)), { recursive: true });
    writeFileSync(join(project, path), text, { mode: 0o600 });
  };
  /** Runs a command in the project and gives its standard output. */
  const command = async (words: string, env: Record<string, string> = onUsersNode()): Promise<string> => {
    const [file = "", ...args] = words.split(" ");
    const { code, stdout, stderr } = await run(file, args, { cwd: project, env });
    expect(code, `${words}\n${stdout}\n${stderr}`).to.equal(0);
    return stdout;
  };
  const start = (name: string, ...args: string[]): Program => {
    const env = { ...process.env, ...onUsersNode() };
    const file = join(project, "node_modules", ".bin", name);
    const program = startCommand(file, args, { name, folder: home, cwd: project, env });
    running.push(program);
    return program;
  };

  before(async function () {
    if (!PACKAGES.every((folder) => existsSync(at(folder, "dist")))) return this.skip(); // `pnpm build` makes them
    home = mkdtempSync(join(tmpdir(), "conun-packages-"));
    project = join(home, "project");
    write("package.json", JSON.stringify({ private: true, type: "module" }));
    for (const folder of installs.includes("project") ? PACKAGES : SDK_PACKAGES) {
      tarballs.set(folder, (await pack(folder, home)).tarball);
    }
    if (installs.includes("project")) {
      // One install for all; Hardhat's has to run on a Node that Hardhat takes.
      await command(
        ["npm install --no-audit --no-fund", ...tarballs.values(), ...TOOLS, TEST_RUNNER].join(" "),
        onOurNode(),
      );
    }
    if (installs.includes("dapp")) {
      // The SDK alone: beside the project, whose packages it must not find.
      write("../dapp/package.json", JSON.stringify({ private: true }));
      const own = SDK_PACKAGES.map((folder) => tarballs.get(folder));
      await command(["npm install --no-audit --no-fund --prefix ../dapp", ...own, TYPESCRIPT_5].join(" "));
    }
  });
  after(async () => {
    for (const program of running.reverse()) await program.end("SIGINT");
    if (home !== undefined) rmSync(home, { recursive: true, force: true });
  });

  const inHome = (...parts: string[]): string => join(home, ...parts);
  return { inHome, onOurNode, write, command, start, running };
}
