import { globSync, readFileSync } from "node:fs";
import { expect } from "chai";
import { at, ROOT } from "../scripts/lib/workspace.ts";

/** What ethers asks a node for each function of a provider. */
const OF_PROVIDER: Readonly<Record<string, readonly string[]>> = {
  broadcastTransaction: ["eth_sendRawTransaction"],
  call: ["eth_call"],
  estimateGas: ["eth_estimateGas"],
  getBalance: ["eth_getBalance"],
  getBlock: ["eth_getBlockByNumber", "eth_getBlockByHash"],
  getBlockNumber: ["eth_blockNumber"],
  getCode: ["eth_getCode"],
  getFeeData: ["eth_gasPrice", "eth_maxPriorityFeePerGas"],
  getLogs: ["eth_getLogs"],
  getNetwork: ["eth_chainId"],
  getSigner: ["eth_accounts"],
  getTransaction: ["eth_getTransactionByHash"],
  getTransactionCount: ["eth_getTransactionCount"],
  getTransactionReceipt: ["eth_getTransactionReceipt"],
};

describe("the page about nodes", () => {
  it("names every method that SDK, worker, commands and web app call", () => {
    const files = globSync("{sdk,worker-node,cli,app}/src/**/*.{ts,tsx}", { cwd: ROOT });
    const sources = files.map((file) => readFileSync(at(file), "utf8")).join("\n");
    const named = sources.matchAll(/"((?:eth|net|web3|debug|txpool|evm|anvil|wallet|account)_[a-z][a-zA-Z0-9_]*)"/g);
    const functions = sources.matchAll(/\bprovider\.(get[A-Z]\w*|call|estimateGas|broadcastTransaction)\(/g);
    const methods = new Set([
      ...[...named].map(([, method]) => method),
      ...[...functions].flatMap(([, name = ""]) => (name === "getRpcTransaction" ? [] : (OF_PROVIDER[name] ?? [name]))),
    ]);
    expect(methods).to.include("eth_getLogs");
    const page = readFileSync(at("docs", "design", "nodes.md"), "utf8");
    expect([...methods].filter((method) => !page.includes(`\`${method}\``))).to.deep.equal([]);
  });
});
