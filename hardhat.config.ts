import { globSync, readdirSync } from "node:fs";
import { join } from "node:path";
import hardhatToolbox from "@nomicfoundation/hardhat-toolbox-mocha-ethers";
import { configVariable, defineConfig } from "hardhat/config";
import leanBuild from "./scripts/hardhat/lean-build.ts";
import packedCode from "./scripts/hardhat/packed-code.ts";
import warningsAreErrors from "./scripts/hardhat/warnings-are-errors.ts";

/** Folders of contracts/ that hold no Solidity of ours: contracts/ is an npm package too. */
const NOT_SOLIDITY = new Set(["node_modules", "src", "dist", "test"]);

function soliditySources(): string[] {
  return readdirSync(join(import.meta.dirname, "contracts"), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !NOT_SOLIDITY.has(entry.name) && !entry.name.startsWith("."))
    .map((entry) => `./contracts/${entry.name}`)
    .sort();
}

/**
 * The compiler's own order of optimiser steps for 0.8.37 but for `F`: specialising functions for literal arguments copies
 * each function that takes a literal, which makes the market a quarter larger than a chain allows.
 */
const OPTIMIZER_STEPS =
  "dhfoDgvulfnTUtnIf[xa[r]EscLMcCTUtTOntnfDIulLculVcul [j]Tpeulxa[rul]xa[r]cLgvifCTUca[r]LSsTOtfDnca[r]Iulc]jmul[jul] VcTOcul jmul:fDnTOcmu";

const compiler = {
  version: "0.8.37",
  // The compiler comes from npm: nothing is downloaded at build time.
  path: join(import.meta.dirname, "scripts", "hardhat", "soljson.ts"),
  settings: {
    evmVersion: "cancun",
    viaIR: true,
    optimizer: { enabled: true, runs: 200, details: { yulDetails: { optimizerSteps: OPTIMIZER_STEPS } } },
    outputSelection: { "*": { "*": ["storageLayout"] } },
  },
};

/** Tests are compiled as they stand: they run in no time, and optimising them takes minutes. */
const testCompiler = {
  version: compiler.version,
  path: compiler.path,
  settings: { evmVersion: "cancun", viaIR: false, optimizer: { enabled: false } },
};
const tests = globSync("test/solidity/**/*.sol", { cwd: import.meta.dirname });
/** But for the campaign at length (`pnpm test:invariants`), which runs for an hour: optimised it takes a third less. */
const longCompiler = {
  ...testCompiler,
  settings: { ...testCompiler.settings, optimizer: { enabled: true, runs: 200 } },
};
const isLong = (file: string): boolean =>
  process.env.CONUN_CAMPAIGN === "long" && file.replaceAll("\\", "/") === "test/solidity/invariant/Campaign.t.sol";
const overrides = Object.fromEntries(tests.map((file) => [file, isLong(file) ? longCompiler : testCompiler]));

const confirmations = process.env.CONUN_CONFIRMATIONS;

export default defineConfig({
  plugins: [hardhatToolbox, warningsAreErrors, leanBuild, packedCode],
  paths: {
    sources: soliditySources(),
    tests: { solidity: "./test/solidity" },
    artifacts: "./artifacts",
    cache: "./cache",
  },
  solidity: { profiles: { default: { compilers: [compiler], overrides }, production: compiler } },
  // A chain that makes blocks only for transactions never has the five on top of each for which Ignition waits.
  ...(confirmations === undefined ? {} : { ignition: { requiredConfirmations: Number(confirmations) } }),
  // scripts/generate.ts writes the TypeScript of @conun/contracts, from our own contracts alone.
  typechain: { dontOverrideCompile: true },
  test: {
    solidity: {
      fuzz: { runs: 256 },
      invariant: { runs: 64, depth: 64, failOnRevert: false },
      fsPermissions: { readDirectory: ["./test/vectors"] },
    },
  },
  networks: {
    hardhatMainnet: { type: "edr-simulated", chainType: "l1" },
    hardhatOp: { type: "edr-simulated", chainType: "op" },
    // For rehearsing at Sepolia's prices. There gas for new state does not count against a transaction's cap (EIP-8037).
    amsterdam: {
      type: "edr-simulated",
      chainType: "l1",
      hardfork: "amsterdam",
      transactionGasCap: false,
      blockGasLimit: 200_000_000,
    },
    localhost: { type: "http", chainType: "l1", url: "http://127.0.0.1:8545" },
    // Any public network: CONUN_RPC_URL and CONUN_DEPLOYER_KEY from the encrypted keystore or the environment.
    public: {
      type: "http",
      url: configVariable("CONUN_RPC_URL"),
      accounts: [configVariable("CONUN_DEPLOYER_KEY")],
    },
  },
  // One key for all of Etherscan's explorers.
  verify: {
    etherscan: { apiKey: configVariable("CONUN_EXPLORER_KEY") },
    blockscout: { enabled: false },
    sourcify: { enabled: false },
  },
});
