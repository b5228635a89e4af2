import { type ChildProcess, execFile, spawn } from "node:child_process";
import { accessSync, constants, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";
import { developmentAddress, developmentSigner } from "@conun/sdk/node";
import { encryptKeystoreJsonSync, toQuantity, Wallet } from "ethers";
import { type ChainNode, MNEMONIC, request } from "./node.ts";
import { until } from "./until.ts";

/** How to get geth: for those whose tests were left out. */
export const GET_GETH = "go install github.com/ethereum/go-ethereum/cmd/geth@latest";

const START_MS = 60_000;
/** As on Ethereum: the contracts of a whole market fit into some blocks. */
const GAS_LIMIT = 60_000_000;
/** Accounts of the mnemonic that have coins, and their wei: as on the development chain. */
const ACCOUNTS = 20;
const COINS = 10n ** 22n;
/** Wei that tests can be given in all, and what is offered for the gas of that. */
const PURSE = 10n ** 26n;
const GAS_PRICE = 10n ** 10n;

/** Path of geth: where programs are, or where Go puts them. Undefined if it is not installed. */
export function findGeth(): string | undefined {
  const { PATH = "", GOBIN, GOPATH } = process.env;
  const folders = [...PATH.split(delimiter), GOBIN ?? "", join(GOPATH ?? join(homedir(), "go"), "bin")];
  const name = process.platform === "win32" ? "geth.exe" : "geth";
  return folders
    .filter((folder) => folder !== "")
    .map((folder) => join(folder, name))
    .find(isProgram);
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/**
 * Starts geth with a chain of its own, which makes a block a second. Nobody can set its time forward.
 *
 * @param code What addresses have from the first block on: nobody can put it there later.
 */
export async function startGeth(program: string, code: Readonly<Record<string, string>> = {}): Promise<ChainNode> {
  const folder = mkdtempSync(join(tmpdir(), "conun-geth-"));
  leaveKey(folder);
  await leaveGenesis(program, folder, code);
  const child = spawn(
    program,
    [
      ...["--dev", "--dev.period", "1", "--dev.gaslimit", String(GAS_LIMIT), "--datadir", folder],
      ...["--http", "--http.addr", "127.0.0.1", "--http.port", "0", "--http.api", "eth,net,web3,debug"],
      ...["--http.corsdomain", "*"], // for the web app
      ...["--port", "0", "--nodiscover", "--maxpeers", "0", "--ipcdisable", "--verbosity", "3"],
    ],
    { stdio: ["ignore", "ignore", "pipe"], env: { GETH_GOGC: "100", GETH_CRYPTO_KZG_LAZY: "true", ...process.env } },
  );
  const end = () => {
    child.kill("SIGKILL");
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  };
  process.once("exit", end);
  const ended = new Promise<void>((resolve) => child.once("close", () => resolve()));
  const stop = async () => {
    child.kill("SIGKILL");
    await ended;
    process.off("exit", end);
    end();
  };
  try {
    const url = await listening(child);
    const ask = (method: string, ...params: unknown[]) => request(url, method, params);
    const fund = await openPurse(url);
    await Promise.all(Array.from({ length: ACCOUNTS - 1 }, (_, index) => fund(developmentAddress(index + 1), COINS)));
    return { url, mnemonic: MNEMONIC, request: ask, fund, stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

/** geth gives all coins to the first key that it finds, and signs with it. */
function leaveKey(folder: string): void {
  const keys = join(folder, "keystore");
  mkdirSync(keys);
  writeFileSync(join(keys, "first.json"), encryptKeystoreJsonSync(developmentSigner(0), "", { scrypt: { N: 2 } }));
}

/** The first block that geth would make itself, with this code in it, and with the rules of Ethereum and Base: `osaka`. */
async function leaveGenesis(program: string, folder: string, code: Readonly<Record<string, string>>): Promise<void> {
  const geth = (...args: string[]) => promisify(execFile)(program, args);
  const usual = JSON.parse((await geth("--dev", "dumpgenesis")).stdout) as { alloc: object; config: object };
  const config = { ...usual.config, amsterdamTime: undefined, bogotaTime: undefined };
  const placed = Object.entries(code).map(([address, one]) => [address, { code: one, balance: "0x0" }]);
  const first = { [developmentAddress(0)]: { balance: toQuantity(2n ** 255n) } };
  const alloc = { ...usual.alloc, ...Object.fromEntries(placed), ...first };
  const file = join(folder, "genesis.json");
  writeFileSync(file, JSON.stringify({ ...usual, config, gasLimit: toQuantity(GAS_LIMIT), alloc }));
  await geth("--datadir", folder, "init", file);
}

/** Gives coins from an account of its own: the first one is the tests' to use, with all its numbers. */
async function openPurse(url: string): Promise<ChainNode["fund"]> {
  const mined = async (method: string, transaction: unknown): Promise<void> => {
    const hash = await request(url, method, [transaction]);
    const receipt = () => request(url, "eth_getTransactionReceipt", [hash]).catch(() => null); // while it builds its index
    await until("coins arrive", async () => (await receipt()) !== null);
  };
  const purse = Wallet.createRandom();
  await mined("eth_sendTransaction", { from: developmentAddress(0), to: purse.address, value: toQuantity(PURSE) });
  const terms = { chainId: (await request(url, "eth_chainId", [])) as string, gasLimit: 100_000, gasPrice: GAS_PRICE };
  let nonce = 0;
  return async (to, value) =>
    mined("eth_sendRawTransaction", await purse.signTransaction({ ...terms, type: 0, to, value, nonce: nonce++ }));
}

function listening(child: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    let output = "";
    const fail = (why: string) => reject(new Error(`geth ${why}:\n${output}`));
    const timer = setTimeout(() => fail("did not start"), START_MS);
    child.once("error", reject);
    child.once("exit", (code) => fail(`ended (${code})`));
    child.stderr?.on("data", (chunk: Buffer) => {
      output += chunk.toString();
      const found = /HTTP server started\s+endpoint=(127\.0\.0\.1:\d+)/.exec(output)?.[1];
      if (found === undefined) return;
      clearTimeout(timer);
      child.stderr?.removeAllListeners("data").resume();
      resolve(`http://${found}`);
    });
  });
}
